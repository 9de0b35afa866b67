//! Symbols of Rootform sources.

use super::Rootform;
use super::dialects::Dialects;
use super::roots::RootOf;
use crate::analysis::Analyzer;
use crate::analysis::symbols::{Symbols, occurrences};
use crate::db::{Files, ParsedFile, parent};
use crate::rootform::model::decode;
use crate::rootform::official_dialects::{OFFICIAL_DIALECTS, official_rules};
use crate::rootform::symbols::{self, DIALECT, expected_kinds};
use crate::rootform::typing::SymbolKind;
use crate::rootform::value::{MAX_NAME, identifier_fault};
use crate::rootform::{builtins, presentation};
use crate::symbol::{Occurrence, Symbol};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the dialects that the file at `path` can refer to: their names and directories.
fn dialects(path: &Path, wanted: Option<&str>, files: Files<'_>) -> Vec<(String, PathBuf)> {
    let roots = Dialects::find(path, wanted.into_iter(), files).roots.clone().into_iter();
    roots.filter_map(|(root, name)| Some((name?, root))).collect()
}

impl Symbols for Rootform {
    fn occurrences(&self, path: &Path, file: &Arc<ParsedFile>, _: Files<'_>) -> Vec<Occurrence> {
        let Some(document) = file.document() else { return Vec::new() };
        if self.is_attachment(path) {
            return presentation::occurrences(document);
        }

        let errors: Vec<_> = file.errors().cloned().collect();
        symbols::occurrences(&file.text, &decode(document, &errors, &mut Vec::new()))
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        // The names of dialects are global.
        if symbol.kind == DIALECT {
            return Some(PathBuf::new());
        }

        let own = files.get::<RootOf>(parent(path)).0.clone().unwrap_or(path.to_owned());
        let Some(owner) = &symbol.owner else { return Some(own) };

        let mut roots = dialects(path, Some(owner), files);
        roots.retain(|(name, _)| name == owner && name != builtins::OWNER);
        // The own dialect comes first if there are others with its name.
        let (_, root) = roots.iter().find(|(_, root)| *root == own || roots.len() == 1)?;
        Some(root.clone())
    }

    fn references(
        &self,
        path: &Path,
        block_type: &str,
        attribute: &str,
        files: Files<'_>,
    ) -> Vec<String> {
        let roots: &[&str] = match (block_type, attribute) {
            ("member", "via") => &["source", "member"],
            (_, "via") => &["source", "provider"],
            ("match", "where") => &["source"],
            ("match", "by") => &["target"],
            _ => &[],
        };
        if !roots.is_empty() {
            return roots.iter().map(ToString::to_string).collect();
        }

        let (kinds, is_qualified) = expected_kinds(block_type, attribute);
        let members = |root: &Path| self.members(root, files);
        let sources = match &files.get::<RootOf>(parent(path)).0 {
            _ if kinds.is_empty() => Vec::new(),
            _ if is_qualified => dialects(path, None, files)
                .iter()
                .map(|(name, root)| (format!("{name}."), members(root)))
                .collect(),
            root => vec![(String::new(), root.as_deref().map_or(vec![path.to_owned()], members))],
        };

        let is_wanted = |found: &Occurrence| {
            found.role.definition().is_some()
                && SymbolKind::from_word(found.symbol.kind)
                    .is_some_and(|kind| kinds.contains(&kind))
        };

        let mut references = BTreeSet::new();
        for (prefix, paths) in sources {
            let found = paths.iter().flat_map(|path| occurrences(path, files)).filter(is_wanted);
            references.extend(found.map(|Occurrence { symbol, .. }| {
                format!("{prefix}{}.{}", symbol.kind, symbol.name)
            }));
        }

        if is_qualified && kinds.contains(&SymbolKind::Rule) {
            // A copy of a dialect in the repository replaces the built-in one.
            let copies = dialects(path, None, files);
            for dialect in OFFICIAL_DIALECTS.iter().map(|dialect| dialect.name) {
                if copies.iter().all(|(name, _)| name != dialect) {
                    references.extend(
                        official_rules(dialect).iter().map(|name| format!("{dialect}.rule.{name}")),
                    );
                }
            }
        }

        let built_in = kinds.iter().flat_map(|kind| {
            kind.built_in().iter().map(|name| format!("{}.{}.{name}", builtins::OWNER, kind.word()))
        });
        references.into_iter().chain(built_in).collect()
    }

    fn check_name(&self, _: &Symbol, name: &str) -> Result<(), String> {
        match identifier_fault(name) {
            Some(reason) => Err(format!("`{name}` is not a valid name: {reason}")),
            None if name.len() > MAX_NAME => {
                Err(format!("a name must have at most {MAX_NAME} characters"))
            }
            None => Ok(()),
        }
    }
}
