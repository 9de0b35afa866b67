//! Finds the units that read a changed file without having an edge to it, as data or through their configuration.

use super::{UnitGraph, UnitNode, analyzer_of, paths_of_units};
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::project::check::results::CheckedFile;
use crate::source::file_types::{FileType, Semantics};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Number of names above which checking all units is cheaper than searching their texts for each name.
const MAX_SEARCHED_NAMES: usize = 64;

impl UnitGraph {
    /// Returns the paths of the units that read one of the `changed` files as data or as configuration. Units that
    /// have a changed file themselves may be left out.
    pub(crate) fn readers_of_any(&self, changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
        let (configurations, mut data): (Vec<&Path>, Vec<&Path>) =
            changed.iter().partition(|path| path.ends_with(FILE_NAME));
        data.retain(|path| may_be_read_as_data(path, files));

        let readers = self.readers(&data, &paths_of_units(changed, files), files);

        let configured: HashSet<&Path> = configurations.into_iter().map(parent).collect();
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

    /// Returns the units whose check reads one of the `data` files, or looks for it.
    ///
    /// The only way to find out which files a check reads is to run it. To save time, this function only
    /// checks the [`Self::possible_readers`], and skips the units at the `known` paths.
    fn readers(
        &self,
        data: &[&Path],
        known: &HashSet<PathBuf>,
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        if data.is_empty() {
            return Vec::new();
        }

        let changed = with_removed_directories(data.iter().copied(), files);
        let mut candidates = self.possible_readers(data, &changed, files);
        candidates.retain(|unit| !known.contains(&unit.path));

        // The results are not needed: the cache records what each check reads.
        for member in candidates.iter().flat_map(|unit| &unit.members) {
            files.get::<CheckedFile>(member);
        }

        let readers = files.readers::<CheckedFile>(&changed);
        candidates.retain(|unit| unit.members.iter().any(|member| readers.contains(member)));
        candidates
    }

    /// Returns the units that may read one of the `data` files. `changed` are their paths and the paths of their removed
    /// directories.
    ///
    /// Any unit may read a data file, whose path is often computed. A unit only reads a source file if a member is
    /// in a directory above that file, or mentions the last component of a `changed` path, or if the unit is a
    /// dependency of such a unit.
    fn possible_readers(
        &self,
        data: &[&Path],
        changed: &[&Path],
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let names: HashSet<&str> =
            changed.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let is_source = |path: &&Path| analyzer_of(path, files).is_some();
        if names.len() > MAX_SEARCHED_NAMES || !data.iter().all(is_source) {
            return self.units.iter().collect();
        }

        let directories_above: HashSet<&Path> =
            data.iter().flat_map(|path| path.ancestors()).collect();
        let may_read = |member: &PathBuf| {
            directories_above.contains(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };

        let indexes = 0..self.units.len();
        let readers = indexes.filter(|index| self.units[*index].members.iter().any(may_read));
        self.nodes(self.with_dependencies(readers.collect())).collect()
    }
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
