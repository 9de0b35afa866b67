//! Renaming a symbol at all of its occurrences, or refusing to if that would not be safe.

use super::{SymbolUses, files_to_search, home, unit_members};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::edit::Edit;
use crate::languages::interface::symbols::Symbol;
use crate::sort;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::text::PathText;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// A rename that is being prepared.
pub(crate) struct SymbolRename<'a> {
    /// The symbol with its old name.
    pub(crate) symbol: &'a Symbol,
    /// The new name.
    pub(crate) name: &'a str,
    /// The occurrences that are replaced.
    pub(crate) uses: SymbolUses,
    /// The files that were searched.
    pub(crate) searched: Vec<PathBuf>,
    /// The edits that are needed in addition to replacing the occurrences.
    pub(crate) edits: Vec<(PathBuf, Edit)>,
}

impl<'a> SymbolRename<'a> {
    /// Prepares to rename a `symbol` of the file at `path`. Returns an error if the name is invalid
    /// or taken.
    pub(crate) fn new(
        path: &Path,
        symbol: &'a Symbol,
        name: &'a str,
        files: Files<'_>,
    ) -> Result<Self, String> {
        let homes = BTreeSet::from_iter(home(path, symbol, files));
        let searched = match homes.first() {
            Some(home) => files_to_search(path, home, files),
            None => Vec::new(),
        };
        let uses = SymbolUses::search(symbol, &searched, homes, files);

        // The language of the definition decides which names are valid.
        let defining_file = uses.defining_file().unwrap_or(path);
        if let Some(analyzer) = files.engine().analyzer(defining_file, files) {
            analyzer.check_name(symbol, name)?;
        }

        let rename = Self { symbol, name, uses, searched, edits: Vec::new() };
        if let Some(path) = rename.uses_of_new_name(files).defining_file() {
            let path = path.file_name().unwrap_or_default().with_slashes();
            return Err(format!("the {} `{name}` is already defined in `{path}`", symbol.kind));
        }
        Ok(rename)
    }

    /// Returns the occurrences that the new name has before the rename.
    pub(crate) fn uses_of_new_name(&self, files: Files<'_>) -> SymbolUses {
        let new = Symbol { name: self.name.to_owned(), ..self.symbol.clone() };
        SymbolUses::search(&new, &self.searched, self.uses.homes.clone(), files)
    }

    /// Returns the message that refuses the rename because of a place in a file.
    pub(crate) fn refusal(
        &self,
        reason: &str,
        path: &Path,
        span: Span,
        files: Files<'_>,
    ) -> String {
        let text = files.text(path).unwrap_or_default();
        let line = LineIndex::new(&text).position(span.start).line;

        let root = files.repository(parent(path));
        let path = path.strip_prefix(root).unwrap_or(path).with_slashes();
        format!("cannot rename `{}`: {reason} at `{path}:{line}`", self.symbol.name)
    }

    /// Refuses the rename if a part of the file at `path` cannot be read.
    pub(crate) fn check_syntax(&self, path: &Path, files: Files<'_>) -> Result<(), String> {
        let file = files.get::<ParsedFile>(path);
        if let Some(error) = file.errors().next() {
            return Err(self.refusal("there is a syntax error", path, error.span, files));
        }
        if file.document().is_none() {
            return Err(self.refusal("a file cannot be read", path, Span::default(), files));
        }
        Ok(())
    }

    /// Returns the edits by the paths without symlinks, or the reason why they would not be safe.
    pub(crate) fn finish(
        mut self,
        files: Files<'_>,
    ) -> Result<BTreeMap<PathBuf, Vec<Edit>>, String> {
        let defining_file = self.uses.defining_file();
        let Some(analyzer) = defining_file.and_then(|path| files.engine().analyzer(path, files))
        else {
            let Symbol { kind, name, .. } = self.symbol;
            return Err(format!("the {kind} `{name}` is not defined in these files"));
        };

        self.check_syntax_of_units(files)?;
        analyzer.complete_rename(&mut self, files)?;
        Ok(self.into_edits(files))
    }

    /// Checks the syntax of all files of the units with an occurrence, since an error can hide
    /// further occurrences.
    fn check_syntax_of_units(&self, files: Files<'_>) -> Result<(), String> {
        let mut members = BTreeSet::new();
        for path in self.uses.occurrences_by_path.keys() {
            if !members.contains(path) {
                members.extend(unit_members(path, files));
            }
        }

        members.iter().try_for_each(|path| self.check_syntax(path, files))
    }

    /// Returns the sorted edits of each file that changes, by its path without symlinks.
    fn into_edits(self, files: Files<'_>) -> BTreeMap<PathBuf, Vec<Edit>> {
        let mut by_file: BTreeMap<PathBuf, Vec<Edit>> = BTreeMap::new();
        for (path, occurrences) in self.uses.into_real_files(files) {
            let edits =
                occurrences.iter().map(|occurrence| Edit::replace(occurrence.name, self.name));
            by_file.insert(path, edits.collect());
        }

        // A file with symlinks can get the same edit through each of its paths.
        for (path, edit) in self.edits {
            let edits = by_file.entry(files.real_path(&path)).or_default();
            if !edits.contains(&edit) {
                edits.push(edit);
            }
        }

        by_file.retain(|_, edits| !edits.is_empty());
        for edits in by_file.values_mut() {
            sort::by_key(edits, |edit| edit.span);
        }
        by_file
    }
}
