//! Renaming a symbol at all of its occurrences, or refusing to if that would not be safe.

use super::{SymbolUses, files_to_search, home, unit_members};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::edit::Edit;
use crate::languages::interface::symbols::Symbol;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::text::PathText;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The reason why a rename is refused.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RenameError {
    #[error("there is no symbol at this position")]
    NoSymbol,
    #[error("the {kind} `{name}` is not defined in these files")]
    Undefined { kind: &'static str, name: String },
    #[error("the {kind} `{name}` is already defined in `{path}`")]
    AlreadyDefined { kind: &'static str, name: String, path: String },
    #[error("the loop already uses the name `{0}`")]
    UsedInLoop(String),
    #[error("`{name}` is not a valid name: {reason}")]
    InvalidName { name: String, reason: String },
    #[error("`{0}` is not a valid name: it is reserved")]
    ReservedName(String),
    #[error("a name must have at most {0} characters")]
    NameTooLong(usize),
    #[error("cannot rename `{0}`: there is a syntax error in the file")]
    SyntaxError(String),
    #[error("cannot rename `{0}`: it is in a downloaded module")]
    Downloaded(String),
    #[error("cannot rename `{name}`: `{path}` would have to change, but {reason}")]
    LeftOut { name: String, path: String, reason: String },
    #[error("cannot rename `{0}`: `variables` in the configuration sets it")]
    SetInConfig(String),
    #[error("cannot rename `{name}`: {reason} at `{path}:{line}`")]
    Obstacle { name: String, reason: String, path: String, line: u32 },
}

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
    ) -> Result<Self, RenameError> {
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
            return Err(RenameError::AlreadyDefined { kind: symbol.kind, name: name.into(), path });
        }
        Ok(rename)
    }

    /// Returns the occurrences that the new name has before the rename.
    pub(crate) fn uses_of_new_name(&self, files: Files<'_>) -> SymbolUses {
        let new = Symbol { name: self.name.to_owned(), ..self.symbol.clone() };
        SymbolUses::search(&new, &self.searched, self.uses.homes.clone(), files)
    }

    /// Returns the error that refuses the rename because of a place in a file.
    pub(crate) fn refusal(
        &self,
        reason: &str,
        path: &Path,
        span: Span,
        files: Files<'_>,
    ) -> RenameError {
        let text = files.text(path).unwrap_or_default();
        let line = LineIndex::new(&text).position(span.start).line;

        let root = files.repository(parent(path));
        let path = path.trim_prefix(root).with_slashes();
        RenameError::Obstacle { name: self.symbol.name.clone(), reason: reason.into(), path, line }
    }

    /// Refuses the rename if a part of the file at `path` cannot be read.
    pub(crate) fn check_syntax(&self, path: &Path, files: Files<'_>) -> Result<(), RenameError> {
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
    ) -> Result<BTreeMap<PathBuf, Vec<Edit>>, RenameError> {
        let defining_file = self.uses.defining_file();
        let Some(analyzer) = defining_file.and_then(|path| files.engine().analyzer(path, files))
        else {
            let Symbol { kind, name, .. } = self.symbol;
            return Err(RenameError::Undefined { kind, name: name.clone() });
        };

        self.check_syntax_of_units(files)?;
        analyzer.complete_rename(&mut self, files)?;
        Ok(self.into_edits(files))
    }

    /// Checks the syntax of all files of the units with an occurrence, since an error can hide
    /// further occurrences.
    fn check_syntax_of_units(&self, files: Files<'_>) -> Result<(), RenameError> {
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
            edits.sort_by_key(|edit| edit.span);
        }
        by_file
    }
}
