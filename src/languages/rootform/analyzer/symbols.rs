//! Symbols of Rootform sources.

use super::Rootform;
use super::dialects::DialectSet;
use super::roots::{EnclosingRoot, RootManifest};
use crate::db::{Files, ParsedFile};
use crate::languages::interface::Analyzer;
use crate::languages::interface::symbols::{Occurrence, RenameError, Symbol};
use crate::languages::interface::symbols::{SymbolResolver, external_home, occurrences};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::model::decode;
use crate::languages::rootform::symbols::{self, DIALECT, expected_kinds};
use crate::languages::rootform::typing::SymbolKind;
use crate::languages::rootform::value::{MAX_NAME, identifier_fault};
use crate::languages::rootform::{builtins, presentation};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl SymbolResolver for Rootform {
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

        let own_root = EnclosingRoot::of_file(path, files).unwrap_or_else(|| path.to_owned());
        let Some(owner) = &symbol.owner else { return Some(own_root) };
        if owner == builtins::OWNER {
            return Some(external_home(owner));
        }

        // Its project may have a vendored copy, but a dialect means its own symbols.
        if EnclosingRoot::of_file(path, files).is_some()
            && files.get::<RootManifest>(&own_root).is_dialect_named(owner)
        {
            return Some(own_root);
        }

        let dialects = DialectSet::including(path, std::iter::once(owner.as_str()), files);
        let candidates: Vec<&PathBuf> = dialects
            .named_roots()
            .filter(|(name, _)| name == owner)
            .map(|(_, directory)| directory)
            .collect();

        match candidates[..] {
            [] => Some(external_home(owner)),
            [only] => Some(only.clone()),
            _ => None,
        }
    }

    fn references(
        &self,
        path: &Path,
        block_type: &str,
        attribute: &str,
        files: Files<'_>,
    ) -> Vec<String> {
        if let Some(roots) = path_roots(block_type, attribute) {
            return roots.iter().map(ToString::to_string).collect();
        }

        let (kinds, needs_owner) = expected_kinds(block_type, attribute);
        if kinds.is_empty() {
            return Vec::new();
        }

        let defined = if needs_owner {
            qualified_references(path, kinds, files)
        } else {
            local_references(path, kinds, files)
        };

        let mut references = Vec::from_iter(defined);
        for kind in kinds {
            for name in kind.built_in() {
                references.push(format!("{}.{}.{name}", builtins::OWNER, kind.word()));
            }
        }
        references
    }

    fn check_name(&self, _: &Symbol, name: &str) -> Result<(), RenameError> {
        if let Some(reason) = identifier_fault(name) {
            return Err(RenameError::InvalidName { name: name.into(), reason: reason.into() });
        }
        if name.len() > MAX_NAME {
            return Err(RenameError::NameTooLong(MAX_NAME));
        }
        Ok(())
    }
}

/// Returns the names that a path can start with, if the attribute takes paths.
fn path_roots(block_type: &str, attribute: &str) -> Option<&'static [&'static str]> {
    match (block_type, attribute) {
        ("member", "via") => Some(&["source", "member"]),
        (_, "via") => Some(&["source", "provider"]),
        ("match", "where") => Some(&["source"]),
        ("match", "by") => Some(&["target"]),
        _ => None,
    }
}

/// Returns references such as `concept.bucket`, to the symbols of the dialect with the file at `path`.
fn local_references(path: &Path, kinds: &[SymbolKind], files: Files<'_>) -> BTreeSet<String> {
    let paths = match EnclosingRoot::of_file(path, files) {
        Some(root) => Rootform.members(&root, files),
        None => vec![path.to_owned()],
    };
    defined_symbols(&paths, kinds, files)
}

/// Returns references such as `aws.concept.bucket`, to the symbols of the dialects that the policies at `path` are
/// linked with.
fn qualified_references(path: &Path, kinds: &[SymbolKind], files: Files<'_>) -> BTreeSet<String> {
    let built_in_names = BUILT_IN_DIALECTS.iter().map(|dialect| dialect.name);
    let dialects = DialectSet::including(path, built_in_names, files);
    let mut references = BTreeSet::new();

    for (owner, directory) in dialects.named_roots() {
        for symbol in defined_symbols(&Rootform.members(directory, files), kinds, files) {
            references.insert(format!("{owner}.{symbol}"));
        }
    }

    // A copy of a dialect in the repository replaces the built-in dialect.
    for dialect in BUILT_IN_DIALECTS.iter().filter(|dialect| !dialects.contains(dialect.name)) {
        for &kind in kinds {
            for name in dialect.root().names.of_kind(kind) {
                references.insert(format!("{}.{}.{name}", dialect.name, kind.word()));
            }
        }
    }
    references
}

/// Returns the symbols of these `kinds` that some files define, each as `kind.name`.
fn defined_symbols(paths: &[PathBuf], kinds: &[SymbolKind], files: Files<'_>) -> BTreeSet<String> {
    let mut symbols = BTreeSet::new();
    for Occurrence { symbol, role, .. } in paths.iter().flat_map(|path| occurrences(path, files)) {
        let has_expected_kind = kinds.iter().any(|kind| kind.word() == symbol.kind);
        if has_expected_kind && role.definition().is_some() {
            symbols.insert(format!("{}.{}", symbol.kind, symbol.name));
        }
    }
    symbols
}
