//! Finding the occurrences of a symbol across files, for editors.
//!
//! The unit that defines a symbol is called its home. Only files that contain a name are searched
//! for it.

mod occurrence;
mod rename;

pub(crate) use occurrence::{Occurrence, Role, Symbol};
pub(crate) use rename::{RenameError, SymbolRename};

use crate::db::{Files, ParsedFile, parent};
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The symbols of a language.
pub(crate) trait SymbolResolver {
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
    fn check_name(&self, _symbol: &Symbol, name: &str) -> Result<(), RenameError> {
        check_identifier(name)
    }

    /// Adds the edits that a rename needs besides the new name at each occurrence. Returns an error
    /// to refuse the rename.
    fn complete_rename(
        &self,
        _rename: &mut SymbolRename<'_>,
        _files: Files<'_>,
    ) -> Result<(), RenameError> {
        Ok(())
    }
}

/// Returns an error unless `name` is an HCL identifier.
pub(crate) fn check_identifier(name: &str) -> Result<(), RenameError> {
    match &lex(name)[..] {
        [token] if token.kind == TokenKind::Identifier && token.span.len() == name.len() => Ok(()),
        _ => Err(RenameError::InvalidName {
            name: name.into(),
            reason: "only letters, digits, `_` and `-` are allowed".into(),
        }),
    }
}

/// All occurrences of a symbol.
pub(crate) struct SymbolUses {
    /// The units that define it. There are several if they share a file in which it occurs.
    pub(crate) homes: BTreeSet<PathBuf>,
    /// The occurrences by file. A file with symlinks is listed once for each of its paths.
    pub(crate) occurrences_by_path: BTreeMap<PathBuf, Vec<Occurrence>>,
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

/// Returns the home of the symbols that no file defines, because their `owner` is built in or installed elsewhere.
pub(crate) fn external_home(owner: &str) -> PathBuf {
    PathBuf::from(owner)
}

/// Checks whether `home` is a result of [`external_home`]. The path of a unit is absolute, and global symbols have none.
pub(crate) fn is_external(home: &Path) -> bool {
    home.is_relative() && !home.is_empty()
}

/// Returns the files of the unit of the file at `path`.
pub(crate) fn unit_members(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    if let Some(analyzer) = files.engine().analyzer(path, files)
        && let Some(unit) = analyzer.unit_of(path, files)
    {
        analyzer.members(&unit, files)
    } else {
        vec![path.to_owned()]
    }
}

/// Returns the files of the unit that defines a symbol of the file at `path`.
fn members_of_home(path: &Path, home: &Path, files: Files<'_>) -> Vec<PathBuf> {
    // The home of a global symbol, such as the name of a dialect, is an empty path and has no members.
    match files.engine().analyzer(path, files) {
        Some(analyzer) if home.is_absolute() => analyzer.members(home, files),
        _ => Vec::new(),
    }
}

/// Returns the files that can define or use a symbol of the file at `path`.
fn files_to_search(path: &Path, home: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> =
        files.requested().0.iter().map(|path| path.to_path_buf()).collect();
    paths.extend(files.tree(parent(path)).files().map(|entry| entry.path.clone()));
    paths.extend(unit_members(path, files));
    paths.extend(members_of_home(path, home, files));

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

impl SymbolUses {
    /// Finds a `symbol` of the file at `path`. Returns `None` if its unit is not known.
    pub(crate) fn find(path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<Self> {
        let home = home(path, symbol, files)?;
        Some(Self::search(symbol, &files_to_search(path, &home, files), [home].into(), files))
    }

    /// Like [`Self::find`], but only the definitions are certainly among the results. Finding them rarely
    /// needs other units.
    pub(crate) fn find_definitions(path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<Self> {
        let home = home(path, symbol, files).filter(|home| !is_external(home))?;
        let members = members_of_home(path, &home, files);
        let in_home = Self::search(symbol, &members, [home].into(), files);

        // A file with symlinks uses the definitions of each of its units.
        let is_enough = in_home.defining_file().is_some() && files.aliases(path).len() == 1;
        if is_enough { Some(in_home) } else { Self::find(path, symbol, files) }
    }

    /// Finds the occurrences in `paths` of the `symbol` that is defined in `homes`.
    pub(crate) fn search(
        symbol: &Symbol,
        paths: &[PathBuf],
        mut homes: BTreeSet<PathBuf>,
        files: Files<'_>,
    ) -> Self {
        let mut places = occurrences_by_place(symbol, paths, files);
        let mut by_path: BTreeMap<PathBuf, Vec<Occurrence>> = BTreeMap::new();

        // A place that is shared with another unit adds that unit to `homes`, whose other places
        // are then found in the next round.
        loop {
            let is_in_home = |resolved: &ResolvedOccurrence<'_>| homes.contains(&resolved.home);
            let reached: Vec<_> =
                places.extract_if(.., |place| place.iter().any(is_in_home)).collect();
            if reached.is_empty() {
                return Self { homes, occurrences_by_path: by_path };
            }

            for ResolvedOccurrence { path, occurrence, home } in reached.into_iter().flatten() {
                homes.insert(home);
                by_path.entry(path.to_owned()).or_default().push(occurrence);
            }
        }
    }

    /// Returns each occurrence with the path of its file.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&Path, &Occurrence)> {
        self.occurrences_by_path.iter().flat_map(|(path, occurrences)| {
            occurrences.iter().map(move |occurrence| (path.as_path(), occurrence))
        })
    }

    /// Returns the first file that defines the symbol.
    fn defining_file(&self) -> Option<&Path> {
        let (path, _) =
            self.all().find(|(_, occurrence)| occurrence.role.definition().is_some())?;
        Some(path)
    }

    /// Returns the occurrences by the paths without symlinks, in the order of the text.
    pub(crate) fn into_real_files(self, files: Files<'_>) -> BTreeMap<PathBuf, Vec<Occurrence>> {
        let mut by_file: BTreeMap<PathBuf, Vec<Occurrence>> = BTreeMap::new();
        for (path, occurrences) in self.occurrences_by_path {
            let in_file = by_file.entry(files.real_path(&path)).or_default();
            in_file.extend(occurrences);
            in_file.sort_by_key(|occurrence| occurrence.name);
            in_file.dedup_by_key(|occurrence| occurrence.name);
        }
        by_file
    }
}
