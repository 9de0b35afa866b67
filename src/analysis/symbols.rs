//! Finding the occurrences of a symbol across files, and renaming it, for editors.
//!
//! The unit that defines a symbol is called its home. Only files that contain a name are searched
//! for it.

use crate::db::{Files, ParsedFile, parent};
use crate::edit::Edit;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::symbol::{Occurrence, Symbol};
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The symbols of a language.
pub(crate) trait Symbols {
    /// Returns all names that define or refer to a symbol in `file`, which is at `path`.
    fn occurrences(&self, path: &Path, file: &Arc<ParsedFile>, files: Files<'_>)
    -> Vec<Occurrence>;

    /// Returns the unit that defines a symbol of the file at `path`, if it is known.
    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf>;

    /// Returns the references that an attribute can have in a block of this type.
    fn references(
        &self,
        _path: &Path,
        _block_type: &str,
        _attribute: &str,
        _files: Files<'_>,
    ) -> Vec<String> {
        Vec::new()
    }

    /// Returns an error if `symbol` cannot have this name.
    fn check_name(&self, _symbol: &Symbol, name: &str) -> Result<(), String> {
        check_identifier(name)
    }

    /// Adds the edits that a rename needs besides the new name at each occurrence. Returns an error
    /// to refuse the rename.
    fn complete_rename(&self, _rename: &mut Rename<'_>, _files: Files<'_>) -> Result<(), String> {
        Ok(())
    }
}

/// Returns an error unless `name` is an HCL identifier.
pub(crate) fn check_identifier(name: &str) -> Result<(), String> {
    match &lex(name)[..] {
        [token] if token.kind == TokenKind::Identifier && token.span.len() == name.len() => Ok(()),
        _ => Err(format!(
            "`{name}` is not a valid name: only letters, digits, `_` and `-` are allowed"
        )),
    }
}

/// All occurrences of a symbol.
pub(crate) struct Uses {
    /// The units that define it. There are several if they share a file in which it occurs.
    pub(crate) homes: BTreeSet<PathBuf>,
    /// The occurrences by file. A file with symlinks is listed once for each of its paths.
    pub(crate) found: BTreeMap<PathBuf, Vec<Occurrence>>,
}

/// A rename that is being prepared.
pub(crate) struct Rename<'a> {
    pub(crate) symbol: &'a Symbol,
    pub(crate) name: &'a str,
    /// The occurrences that are replaced.
    pub(crate) uses: Uses,
    /// The files that were searched.
    pub(crate) searched: Vec<PathBuf>,
    /// The edits besides those that replace the occurrences.
    pub(crate) edits: Vec<(PathBuf, Edit)>,
}

/// Returns all names that define or refer to a symbol in the file at `path`.
pub(crate) fn occurrences(path: &Path, files: Files<'_>) -> Vec<Occurrence> {
    match files.engine().analyzer(path, files) {
        Some(analyzer) => analyzer.occurrences(path, &files.get(path), files),
        None => Vec::new(),
    }
}

/// Returns the unit that defines a symbol of the file at `path`, if it is known.
pub(crate) fn home(path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
    files.engine().analyzer(path, files)?.home(path, symbol, files)
}

/// Returns the files of the unit of the file at `path`.
fn unit_members(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    if let Some(analyzer) = files.engine().analyzer(path, files)
        && let Some(unit) = analyzer.unit_of(path, files)
    {
        analyzer.members(&unit, files)
    } else {
        vec![path.to_owned()]
    }
}

/// Returns the files that can define or use a symbol of the file at `path`.
fn files_to_search(path: &Path, home: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> =
        files.requested().0.iter().map(|path| path.to_path_buf()).collect();
    paths.extend(files.tree(parent(path)).files().map(|entry| entry.path.clone()));
    paths.extend(unit_members(path, files));
    // The home of a global symbol, such as the name of a dialect, is an empty path and has no members.
    if home.is_absolute()
        && let Some(analyzer) = files.engine().analyzer(path, files)
    {
        paths.extend(analyzer.members(home, files));
    }

    paths.sort_by(|a, b| a.as_os_str().cmp(b.as_os_str()));
    paths.dedup();
    paths
}

/// An occurrence in the file at `path`, with the unit that defines its symbol.
struct ResolvedOccurrence<'p> {
    path: &'p Path,
    occurrence: Occurrence,
    home: PathBuf,
}

/// Returns the occurrences in `paths` that have the name of `symbol`, whatever unit defines them.
///
/// They are grouped by their place in the text. With symlinks, one place can belong to several
/// units.
fn occurrences_by_place<'p>(
    symbol: &Symbol,
    paths: &'p [PathBuf],
    files: Files<'_>,
) -> Vec<Vec<ResolvedOccurrence<'p>>> {
    let mut places: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for path in paths.iter().filter(|path| files.may_contain(path, &symbol.name)) {
        for occurrence in occurrences(path, files) {
            if occurrence.symbol.has_same_name(symbol)
                && let Some(home) = home(path, &occurrence.symbol, files)
            {
                let place = (files.real_path(path), occurrence.name);
                let resolved = ResolvedOccurrence { path, occurrence, home };
                places.entry(place).or_default().push(resolved);
            }
        }
    }
    places.into_values().collect()
}

impl Uses {
    /// Finds a `symbol` of the file at `path`. Returns `None` if its unit is not known.
    pub(crate) fn find(path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<Self> {
        let home = home(path, symbol, files)?;
        Some(Self::search(symbol, &files_to_search(path, &home, files), [home].into(), files))
    }

    /// Finds the occurrences in `paths` of the `symbol` that is defined in `homes`.
    pub(crate) fn search(
        symbol: &Symbol,
        paths: &[PathBuf],
        mut homes: BTreeSet<PathBuf>,
        files: Files<'_>,
    ) -> Self {
        let mut places = occurrences_by_place(symbol, paths, files);
        let mut found: BTreeMap<PathBuf, Vec<Occurrence>> = BTreeMap::new();

        // A place that is shared with another unit adds that unit to `homes`, whose other places
        // are then found in the next round.
        loop {
            let is_in_home = |resolved: &ResolvedOccurrence<'_>| homes.contains(&resolved.home);
            let reached: Vec<_> =
                places.extract_if(.., |place| place.iter().any(is_in_home)).collect();
            if reached.is_empty() {
                return Self { homes, found };
            }

            for ResolvedOccurrence { path, occurrence, home } in reached.into_iter().flatten() {
                homes.insert(home);
                found.entry(path.to_owned()).or_default().push(occurrence);
            }
        }
    }

    /// Returns each occurrence with the path of its file.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&Path, &Occurrence)> {
        self.found
            .iter()
            .flat_map(|(path, in_file)| in_file.iter().map(move |found| (&**path, found)))
    }

    /// Returns the first file that defines the symbol.
    fn defining_file(&self) -> Option<&Path> {
        let (path, _) = self.all().find(|(_, found)| found.role.definition().is_some())?;
        Some(path)
    }

    /// Returns the occurrences by the paths without symlinks, in the order of the text.
    pub(crate) fn by_file(self, files: Files<'_>) -> BTreeMap<PathBuf, Vec<Occurrence>> {
        let mut by_file: BTreeMap<PathBuf, Vec<Occurrence>> = BTreeMap::new();
        for (path, found) in self.found {
            let in_file = by_file.entry(files.real_path(&path)).or_default();
            in_file.extend(found);
            in_file.sort_by_key(|found| found.name);
            in_file.dedup_by_key(|found| found.name);
        }
        by_file
    }
}

impl<'a> Rename<'a> {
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
        let uses = Uses::search(symbol, &searched, homes, files);

        // The language of the definition decides which names are valid.
        let defining_file = uses.defining_file().unwrap_or(path);
        if let Some(analyzer) = files.engine().analyzer(defining_file, files) {
            analyzer.check_name(symbol, name)?;
        }

        let rename = Self { symbol, name, uses, searched, edits: Vec::new() };
        if let Some(path) = rename.uses_of_new_name(files).defining_file() {
            let path = path.file_name().unwrap_or_default().display();
            return Err(format!("the {} `{name}` is already defined in `{path}`", symbol.kind));
        }
        Ok(rename)
    }

    /// Returns the occurrences that the new name has before the rename.
    pub(crate) fn uses_of_new_name(&self, files: Files<'_>) -> Uses {
        let new = Symbol { name: self.name.to_owned(), ..self.symbol.clone() };
        Uses::search(&new, &self.searched, self.uses.homes.clone(), files)
    }

    /// Returns the message that refuses the rename because of a place in a file.
    pub(crate) fn refusal(
        &self,
        reason: &str,
        path: &Path,
        span: Span,
        files: Files<'_>,
    ) -> String {
        let line = LineIndex::new(&files.text(path).unwrap_or_default()).position(span.start).line;
        let root = files.repository(parent(path));
        let path = path.strip_prefix(root).unwrap_or(path).display();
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
        for path in self.uses.found.keys() {
            if !members.contains(path) {
                members.extend(unit_members(path, files));
            }
        }

        members.iter().try_for_each(|path| self.check_syntax(path, files))
    }

    /// Returns the sorted edits of each file that changes, by its path without symlinks.
    fn into_edits(self, files: Files<'_>) -> BTreeMap<PathBuf, Vec<Edit>> {
        let mut by_file: BTreeMap<PathBuf, Vec<Edit>> = BTreeMap::new();
        for (path, occurrences) in self.uses.by_file(files) {
            let edits = occurrences.iter().map(|found| Edit::replace(found.name, self.name));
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
