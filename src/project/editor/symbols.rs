//! The requests of an editor about symbols: their definitions, their references, and renaming them.

use crate::db::ParsedFile;
use crate::diagnostic::edit::Edit;
use crate::languages::interface::symbols::{
    Occurrence, RenameError, Role, Symbol, SymbolRename, SymbolUses, home, occurrences,
    unit_members,
};
use crate::project::{Project, analyzers};
use crate::source::tool_directories::DirectoryTrait;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The occurrences of a symbol in one file.
#[derive(Debug)]
pub(crate) struct FileOccurrences {
    /// The path of the file.
    pub(crate) path: PathBuf,
    /// Its text.
    pub(crate) text: String,
    /// The occurrences, in the order of the text.
    pub(crate) occurrences: Vec<Occurrence>,
}

/// The edits of a rename or a quick fix in one file.
pub(crate) struct FileEdits {
    pub(crate) path: PathBuf,
    pub(crate) text: Arc<str>,
    pub(crate) edits: Vec<Edit>,
}

impl Project {
    /// Returns all names that define or refer to a symbol in the file at `path`, whose text is
    /// `text`.
    pub(crate) fn symbols_in(&self, path: &Path, text: &str) -> Vec<Occurrence> {
        let path = &self.workspace.key(path);
        let files = self.workspace.files();
        let Some(analyzer) = analyzers::analyzer_for(path, files) else { return Vec::new() };

        let mut file = files.get::<ParsedFile>(path);
        if *file.text != *text {
            file = Arc::new(ParsedFile::new(text.into(), file.file_type));
        }
        analyzer.occurrences(path, &file, files)
    }

    /// Returns the symbol at `offset` in the file at `path`, whose text is `text`.
    pub(crate) fn symbol_at(&self, path: &Path, text: &str, offset: usize) -> Option<Occurrence> {
        self.symbols_in(path, text).into_iter().find(|occurrence| occurrence.name.reaches(offset))
    }

    /// Returns the occurrences of a `symbol` in the file at `path`, whose text is `text`.
    pub(crate) fn occurrences_in(
        &self,
        path: &Path,
        text: &str,
        symbol: &Symbol,
    ) -> Vec<Occurrence> {
        // The home of a symbol is the unit that defines it.
        let home_of =
            |symbol: &Symbol| home(&self.workspace.key(path), symbol, self.workspace.files());
        let symbol_home = home_of(symbol);

        // Symbols that are written differently are the same if they have the same name and the same home.
        let is_other_spelling = |other: &Symbol| {
            other.has_same_name(symbol) && symbol_home.is_some() && home_of(other) == symbol_home
        };

        let mut occurrences = self.symbols_in(path, text);
        occurrences.retain(|occurrence| {
            occurrence.symbol == *symbol || is_other_spelling(&occurrence.symbol)
        });
        occurrences
    }

    /// Checks whether a `symbol` of the file at `path` can be renamed to `name`. Returns the reason
    /// if not.
    pub(crate) fn check_new_name(
        &self,
        path: &Path,
        symbol: &Symbol,
        name: &str,
    ) -> Result<(), String> {
        SymbolRename::new(&self.workspace.key(path), symbol, name, self.workspace.files())
            .map(drop)
            .map_err(|error| error.to_string())
    }

    /// Returns the edits that rename a `symbol` of the file at `path`, or the reason why that could
    /// change what the configuration does.
    pub(crate) fn rename(
        &self,
        path: &Path,
        symbol: &Symbol,
        name: &str,
    ) -> Result<Vec<FileEdits>, RenameError> {
        let files = self.workspace.files();
        let rename = SymbolRename::new(&self.workspace.key(path), symbol, name, files)?;

        let mut edited_files = Vec::new();
        for (path, edits) in rename.finish(files)? {
            if DirectoryTrait::Download.covers(&path) {
                return Err(RenameError::Downloaded(symbol.name.clone()));
            }
            if let Some(reason) = self.why_left_out(&path) {
                return Err(RenameError::LeftOut {
                    name: symbol.name.clone(),
                    path: files.shown_name(&path),
                    reason: reason.to_string(),
                });
            }

            let text = files.text(&path).unwrap_or_default();
            edited_files.push(FileEdits { path: self.display_path(&path), text, edits });
        }
        Ok(edited_files)
    }

    /// Returns all occurrences of a `symbol` of the file at `path`, in all files of the project.
    /// Returns `None` if it is not known what defines it, as when several dialects have the same name.
    pub(crate) fn occurrences(&self, path: &Path, symbol: &Symbol) -> Option<Vec<FileOccurrences>> {
        let uses = SymbolUses::find(&self.workspace.key(path), symbol, self.workspace.files())?;
        Some(self.group_by_file(uses))
    }

    /// Like [`Self::occurrences`], but it is quicker and may leave out the occurrences that are not definitions.
    pub(crate) fn definitions_of(
        &self,
        path: &Path,
        symbol: &Symbol,
    ) -> Option<Vec<FileOccurrences>> {
        let key = self.workspace.key(path);
        let uses = SymbolUses::find_definitions(&key, symbol, self.workspace.files())?;
        Some(self.group_by_file(uses))
    }

    /// Returns the path and the text of the file that a new `symbol` belongs in, such as `variables.tf`. Among the files
    /// of the unit around `path`, it has the most definitions of that kind.
    pub(crate) fn file_with_most_definitions(
        &self,
        path: &Path,
        symbol: &Symbol,
    ) -> Option<(PathBuf, Arc<str>)> {
        let files = self.workspace.files();
        let count_definitions = |member: &Path| {
            let is_of_kind = |occurrence: &&Occurrence| {
                matches!(occurrence.role, Role::Definition(_))
                    && occurrence.symbol.kind == symbol.kind
            };
            occurrences(member, files).iter().filter(is_of_kind).count()
        };

        // A file with symlinks also belongs to other units, which do not need the symbol.
        let is_editable = |member: &PathBuf| {
            self.file_at(member)
                .is_some_and(|file| file.is_requested() && !file.entry.file_type.is_json)
                && files.aliases(member).len() == 1
        };

        let (_, member) = unit_members(&self.workspace.key(path), files)
            .into_iter()
            .filter(is_editable)
            .map(|member| (count_definitions(&member), member))
            .filter(|(count, _)| *count > 0)
            .max()?;
        Some((self.display_path(&member), files.text(&member)?))
    }

    /// Returns the definitions of all symbols whose names contain `query`, ignoring case.
    pub(crate) fn definitions(&self, query: &str) -> Vec<FileOccurrences> {
        let query = query.to_lowercase();
        let is_match = |occurrence: &Occurrence| {
            matches!(occurrence.role, Role::Definition(_))
                && occurrence.symbol.name.to_lowercase().contains(&query)
        };

        let requested: Vec<_> = self.files.requested().collect();
        let by_file = self.map_in_parallel(&requested, |file| {
            let mut definitions = occurrences(&file.key, self.workspace.files());
            definitions.retain(is_match);
            self.file_occurrences(&file.key, definitions)
        });
        by_file.into_iter().flatten().collect()
    }

    /// Returns the references that an attribute can have in a block of this type in the file at
    /// `path`, such as `concept.subnet` or `var.region`.
    pub(crate) fn references_for(
        &self,
        path: &Path,
        block_type: &str,
        attribute: &str,
    ) -> Vec<String> {
        let path = &self.workspace.key(path);
        let files = self.workspace.files();
        let Some(analyzer) = analyzers::analyzer_for(path, files) else { return Vec::new() };
        analyzer.references(path, block_type, attribute, files)
    }

    fn group_by_file(&self, uses: SymbolUses) -> Vec<FileOccurrences> {
        uses.into_real_files(self.workspace.files())
            .into_iter()
            .filter_map(|(path, occurrences)| self.file_occurrences(&path, occurrences))
            .collect()
    }

    /// Combines `occurrences` with the text of their file. Returns `None` if there are none.
    fn file_occurrences(
        &self,
        path: &Path,
        occurrences: Vec<Occurrence>,
    ) -> Option<FileOccurrences> {
        let text = self.workspace.files().text(path)?;
        if occurrences.is_empty() {
            return None;
        }
        Some(FileOccurrences { path: self.display_path(path), text: text.to_string(), occurrences })
    }

    /// Returns the path under which the user sees the file at `real`, a path without symlinks. If an editor
    /// has opened the file through a symlink, this is the path that the editor uses.
    pub(crate) fn display_path(&self, real: &Path) -> PathBuf {
        match self.opened_as.get(real) {
            Some(path) => path.clone(),
            None => self.workspace.files().shown(real).to_owned(),
        }
    }
}
