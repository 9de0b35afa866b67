//! Symbols for editors.

use super::checker::UnitAnalysis;
use super::rename::{check_other_files, check_unit};
use super::units::{members, tool_of};
use super::{NameMention, ReferenceForm, TableAnalyzer};
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{Occurrence, RenameError, Role, Symbol};
use crate::languages::interface::symbols::{SymbolRename, SymbolResolver};
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl NameMention {
    /// Returns the symbol of the name. In a name such as `docker.web`, `docker` is the type.
    pub(super) fn symbol(&self) -> Symbol {
        let (type_name, name) = match self.name.rsplit_once('.') {
            Some((type_name, name)) => (Some(type_name.to_owned()), name),
            None => (None, &*self.name),
        };
        Symbol {
            kind: self.kind.noun,
            type_name,
            name: name.to_owned(),
            owner: None,
            call_path: Vec::new(),
        }
    }
}

impl SymbolResolver for TableAnalyzer {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        // The analysis only knows the current text of the file.
        if !Arc::ptr_eq(file, &files.get(path)) {
            return Vec::new();
        }

        let (analysis, index) = UnitAnalysis::containing(path, files);
        let mut occurrences = Vec::new();
        let mut add = |mention: &NameMention, role: Role, home: Option<&Path>| {
            let owner = home.map(|home| home.to_string_lossy().into_owned());
            let symbol = Symbol { owner, ..mention.symbol() };
            let is_written_out = file.text.get(mention.span.range()) == Some(&symbol.name);
            if mention.file == index && is_written_out {
                occurrences.push(Occurrence { symbol, name: mention.span, role });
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

        occurrences.sort_by_key(|occurrence| occurrence.name);
        occurrences.dedup();
        occurrences
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        match &symbol.owner {
            Some(owner) => Some(PathBuf::from(owner)),
            None => Some(members(path, files)[0].clone()),
        }
    }

    fn references(&self, path: &Path, _: &str, _: &str, files: Files<'_>) -> Vec<String> {
        let (analysis, _) = UnitAnalysis::containing(path, files);

        let mut addresses: Vec<_> = analysis
            .names
            .definitions
            .iter()
            .map(|definition| &definition.mention)
            .filter(|mention| mention.kind.reference != ReferenceForm::Custom)
            .map(NameMention::address)
            .collect();
        addresses.sort();
        addresses.dedup();
        addresses
    }

    fn complete_rename(
        &self,
        rename: &mut SymbolRename<'_>,
        files: Files<'_>,
    ) -> Result<(), RenameError> {
        for home in &rename.uses.homes {
            check_unit(rename, home, files)?;

            let kinds = tool_of(home, files).kinds;
            if kinds.iter().any(|kind| kind.is_public && kind.is_kind_of(rename.symbol)) {
                check_other_files(rename, home, files)?;
            }
        }
        Ok(())
    }
}
