//! Finds the units that read a changed file without having an edge to it, as data or through their configuration.

use super::{UnitGraph, UnitNode, analyzer_of, paths_of_units};
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::project::results::checked_file::CheckedFile;
use crate::source::file_types::{FileType, Semantics, UNIT_FILE, is_version_file};
use foldhash::HashSet;
use indexmap::IndexSet;
use std::iter;
use std::path::{Path, PathBuf};

/// Number of source files above which checking all units is cheaper than searching their texts for each file.
const MAX_SEARCHES: usize = 64;

impl UnitGraph {
    /// Returns the paths of the units that read one of the `changed` files as data or as configuration. Units that
    /// have a changed file themselves may be left out.
    pub(crate) fn readers_of_any(&self, changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
        let (configurations, mut data): (Vec<&Path>, Vec<&Path>) =
            changed.iter().partition(|path| path.ends_with(FILE_NAME));
        data.retain(|path| may_be_read_as_data(path, files));

        let readers = self.readers(&data, &paths_of_units(changed, files), files);

        let removed = data.into_iter().filter(|path| was_inherited(path, files));
        let configured: HashSet<&Path> =
            configurations.into_iter().chain(removed).map(parent).collect();
        let changed: HashSet<&Path> = changed.iter().copied().collect();
        let is_reconfigured = |unit: &&UnitNode| {
            // A configuration can extend a changed file, or take lints from it.
            let has_changed_input = |member: &PathBuf| {
                files.config(member).inputs.iter().any(|input| changed.contains(&**input))
            };
            unit.members.first().is_some_and(has_changed_input)
                || unit.path.ancestors().any(|directory| configured.contains(directory))
        };

        let units = self.units.iter().filter(is_reconfigured).chain(readers);
        units.map(|unit| unit.path.clone()).collect()
    }

    /// Returns the units whose check reads one of the `changed` files, or looks for it. The units at the `known` paths are
    /// skipped.
    ///
    /// The only way to find out which files a check reads is to run it. Any unit may read a data file, whose path is
    /// often computed, but a source file has few [`Self::possible_readers`].
    fn readers(
        &self,
        changed: &[&Path],
        known: &HashSet<PathBuf>,
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let (mut sources, mut data): (Vec<&Path>, Vec<&Path>) =
            changed.iter().partition(|path| analyzer_of(path, files).is_some());
        if sources.len() > MAX_SEARCHES {
            data.append(&mut sources);
        }

        let mut readers = Vec::new();
        if !data.is_empty() {
            let paths = with_removed_directories(data.into_iter(), files);
            readers.extend(readers_among(self.units.iter(), &paths, known, files));
        }
        for source in sources {
            let paths = with_removed_directories(iter::once(source), files);
            let candidates = self.possible_readers(source, &paths, files);
            readers.extend(readers_among(self.nodes(candidates), &paths, known, files));
        }
        readers
    }

    /// Returns the units that may read a `source` file. `changed` are its path and the paths of its removed directories.
    ///
    /// A unit only reads it if a member is in a directory above that file, or mentions the last component of a `changed`
    /// path, or if the unit is a dependency of such a unit.
    fn possible_readers(
        &self,
        source: &Path,
        changed: &[&Path],
        files: Files<'_>,
    ) -> IndexSet<usize> {
        let names: Vec<&str> =
            changed.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let may_read = |member: &PathBuf| {
            source.starts_with(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };

        let indexes = 0..self.units.len();
        let readers = indexes.filter(|index| self.units[*index].members.iter().any(may_read));
        self.with_dependencies(readers.collect())
    }
}

/// Checks for a removed file that the units in and below its directory found without naming it.
fn was_inherited(path: &Path, files: Files<'_>) -> bool {
    (is_version_file(path) || path.ends_with(UNIT_FILE)) && files.file(parent(path), path).is_none()
}

/// Checks the `candidates` that aren't `known`, and returns those that have read one of the `paths`.
fn readers_among<'g>(
    candidates: impl Iterator<Item = &'g UnitNode>,
    paths: &[&Path],
    known: &HashSet<PathBuf>,
    files: Files<'_>,
) -> Vec<&'g UnitNode> {
    let mut units: Vec<&UnitNode> = candidates.filter(|unit| !known.contains(&unit.path)).collect();

    // The results are not needed: the cache records what each check reads.
    for member in units.iter().flat_map(|unit| &unit.members) {
        files.get::<CheckedFile>(member);
    }

    let readers = files.readers::<CheckedFile>(paths);
    units.retain(|unit| unit.members.iter().any(|member| readers.contains(member)));
    units
}

/// Returns the `paths`, and the directories that were removed together with these files: they have changed too.
pub(crate) fn with_removed_directories<'p>(
    paths: impl Iterator<Item = &'p Path>,
    files: Files<'_>,
) -> Vec<&'p Path> {
    let is_removed = |directory: &&Path| files.locate(parent(directory), directory).is_none();

    let mut changed = Vec::new();
    for path in paths {
        changed.push(path);
        changed.extend(path.ancestors().skip(1).take_while(is_removed));
    }
    changed
}

/// Checks whether a file may be read by units that do not list it as a member or dependency. This is the case
/// for a removed file, and for a file without a known language, such as a template or a lock file.
pub(crate) fn may_be_read_as_data(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path).semantics() == Semantics::Unknown || files.file(parent(path), path).is_none()
}
