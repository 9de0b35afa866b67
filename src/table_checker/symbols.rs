//! Symbols for editors.

use super::analyzer::{analysis, members, tool_of};
use super::rename::{check_scripts, check_unit};
use super::{Mention, TableAnalyzer};
use crate::analysis::symbols::{Rename, Symbols};
use crate::db::{Files, ParsedFile};
use crate::sort;
use crate::symbol::{Occurrence, Role, Symbol};
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Mention {
    pub(super) fn symbol(&self) -> Symbol {
        let (type_name, name) = match self.name.rsplit_once('.') {
            Some((type_name, name)) => (Some(type_name.to_owned()), name),
            None => (None, &*self.name),
        };
        Symbol { kind: self.kind.noun, type_name, name: name.to_owned(), owner: None }
    }
}

impl Symbols for TableAnalyzer {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        if !Arc::ptr_eq(file, &files.get(path)) {
            return Vec::new();
        }

        let (analysis, index) = analysis(path, files);
        let mut all = Vec::new();
        let mut add = |mention: &Mention, role: Role, home: Option<&Path>| {
            let owner = home.map(|home| home.to_string_lossy().into_owned());
            let symbol = Symbol { owner, ..mention.symbol() };
            let is_written_out = file.text.get(mention.span.range()) == Some(&symbol.name);
            if mention.file == index && is_written_out {
                all.push(Occurrence { symbol, name: mention.span, role });
            }
        };

        for definition in &analysis.names.definitions {
            add(&definition.mention, Role::Definition(definition.extent), None);
        }
        for mention in analysis.names.references() {
            add(mention, Role::Reference, None);
        }
        for imported in &analysis.names.imported {
            add(&imported.mention, Role::Reference, Some(&imported.home));
        }

        sort::by_key(&mut all, |occurrence| occurrence.name);
        all.dedup();
        all
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        Some(symbol.owner.as_ref().map_or_else(|| members(path, files)[0].clone(), PathBuf::from))
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        let (analysis, _) = analysis(path, files);
        let defined = analysis.names.definitions.iter().map(|definition| &definition.mention);
        let mut addresses: Vec<_> =
            defined.filter(|mention| mention.kind.root.is_some()).map(Mention::address).collect();
        addresses.sort();
        addresses.dedup();
        addresses
    }

    fn complete_rename(&self, rename: &mut Rename<'_>, files: Files<'_>) -> Result<(), String> {
        for home in &rename.uses.homes {
            check_unit(rename, home, files)?;
            let mut kinds = tool_of(home, files).kinds.iter();
            if kinds.any(|kind| kind.noun == rename.symbol.kind && kind.is_public) {
                check_scripts(rename, home, files)?;
            }
        }
        Ok(())
    }
}
