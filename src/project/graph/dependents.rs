//! The graph backwards: the units whose checks a changed file can break.

use super::{modules_behind, modules_with_values_in};
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::languages::interface::{Analyzer, EdgeReason, UnitEdge};
use crate::languages::terraform::edges::receivers_of_outputs;
use crate::languages::terragrunt::files_with_failures_of;
use crate::project::analyzers;
use crate::project::check::results::CheckedFile;
use crate::source::file_types::{FileType, Semantics};
use foldhash::{HashMap, HashSet};
use std::any::Any;
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::ptr;

/// A unit with its files and its dependencies.
pub(crate) struct UnitNode {
    pub(crate) path: PathBuf,
    pub(crate) members: Vec<PathBuf>,
    edges: Vec<UnitEdge>,
}

impl UnitNode {
    /// Returns the paths of its members, its own path, and the paths of its dependencies.
    fn used_paths(&self) -> impl Iterator<Item = &PathBuf> {
        let dependencies = self.edges.iter().map(|edge| &edge.to);
        self.members.iter().chain([&self.path]).chain(dependencies)
    }

    /// Checks whether it is a dialect whose rules are compared with the rules of the dialect at `path`.
    fn overlaps(&self, path: &Path) -> bool {
        self.edges.iter().any(|edge| edge.reason == EdgeReason::Overlaps && edge.to == path)
    }
}

/// All units in the repositories that contain the changed files, with their dependencies.
pub(crate) struct UnitGraph {
    units: Vec<UnitNode>,
    /// Maps a path to the indexes of the units that [use](UnitNode::used_paths) it. A `PathBuf` is slower to hash.
    users: HashMap<OsString, Vec<usize>>,
}

impl UnitGraph {
    pub(crate) fn new(changed: &[&Path], files: Files<'_>) -> Self {
        let units = files.in_parallel(&find_units(changed, files), |(analyzer, path)| {
            let mut edges = analyzer.edges(path, files);
            edges.extend(analyzer.former_edges(path, changed, files));
            UnitNode { path: path.clone(), members: analyzer.members(path, files), edges }
        });

        let mut users: HashMap<OsString, Vec<usize>> = HashMap::default();
        for (index, unit) in units.iter().enumerate() {
            for path in unit.used_paths() {
                users.entry(path.into()).or_default().push(index);
            }
        }
        Self { units, users }
    }

    /// Returns the units that have one of the `changed` files, depend on such a unit, or get their inputs from it.
    /// A unit can occur several times.
    pub(crate) fn units_affected_by(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let mut units = self.changed_and_dependents(changed, files);
        units.extend(self.units_with_inputs_from(changed, files));
        units
    }

    /// Returns the units that have one of the `changed` files, or depend on such a unit directly or indirectly.
    fn changed_and_dependents(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let mut paths: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
        paths.extend(changed.iter().filter_map(|path| unit_of(path, files)));
        self.transitive_dependents(paths)
    }

    /// Returns the units with an input that is computed from an output which the `changed` files may alter.
    pub(crate) fn receivers_of_outputs(
        &self,
        changed: &[&Path],
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let dependents = self.changed_and_dependents(changed, files);
        let sources: HashSet<&Path> = dependents.iter().map(|unit| &*unit.path).collect();

        let edges_by_unit = files.in_parallel(&dependents, |unit| {
            let edges = receivers_of_outputs(&unit.path, &unit.edges, &sources, files);
            modules_behind(edges, files)
        });

        let receivers = edges_by_unit.into_iter().flatten().map(|edge| edge.to).collect();
        self.units_at(&receivers)
    }

    /// Returns the configurations that a changed unit includes or reads, also through a changed file. They are checked
    /// in the context of that unit.
    pub(crate) fn configurations_included_by(&self, changed: &[&Path]) -> Vec<&UnitNode> {
        let included = changed
            .iter()
            .flat_map(|path| self.users_of(path))
            .flat_map(|user| &user.edges)
            .filter(|edge| edge.reason == EdgeReason::Includes)
            .map(|edge| edge.to.clone())
            .collect();
        self.units_at(&included)
    }

    /// Returns the shared configurations that report the mistakes of the `affected` Terragrunt units. Other shared
    /// files stay out of the run, since checking one means evaluating all units that include it.
    pub(crate) fn configurations_failing_for(
        &self,
        affected: &[&UnitNode],
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let paths = files.in_parallel(affected, |unit| files_with_failures_of(&unit.path, files));
        self.units_at(&paths.into_iter().flatten().collect())
    }

    /// Returns the paths of the units that read one of the `changed` files as data or as configuration.
    pub(crate) fn readers_of_any(&self, changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
        let mut paths = Vec::new();

        for path in changed {
            if path.ends_with(FILE_NAME) {
                let configured =
                    self.units.iter().filter(|unit| unit.path.starts_with(parent(path)));
                paths.extend(configured.map(|unit| unit.path.clone()));
            } else if may_be_read_as_data(path, files) {
                paths.extend(self.readers(path, files));
            }
        }

        // A configuration can extend a changed file, or take lints from it.
        for unit in &self.units {
            let Some(member) = unit.members.first() else { continue };
            let config = files.config(member);
            if config.inputs.iter().any(|input| changed.contains(&input.as_path())) {
                paths.push(unit.path.clone());
            }
        }
        paths
    }

    /// Returns the units that contain a `pending` path, or depend on such a path directly or indirectly.
    pub(crate) fn transitive_dependents(&self, mut pending: Vec<PathBuf>) -> Vec<&UnitNode> {
        let mut seen = HashSet::default();
        let mut units = Vec::new();
        while let Some(path) = pending.pop() {
            for &index in self.user_indexes(&path) {
                let unit = &self.units[index];

                // An overlap is only reported in the dialect, so it changes nothing for the users of that dialect.
                if unit.overlaps(&path) {
                    units.push(unit);
                } else if seen.insert(index) {
                    pending.push(unit.path.clone());
                    units.push(unit);
                }
            }
        }
        units
    }

    /// Returns the units that get values from the units which have or include one of the `changed` files.
    fn units_with_inputs_from(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let mut recipients = HashSet::default();
        let mut edges = Vec::new();

        for path in changed {
            // A declared variable file can have any name and place.
            recipients.extend(modules_with_values_in(path, files));

            let mut senders = Vec::new();
            for alias in files.aliases(path) {
                senders.extend(self.users_of(&alias));
            }

            // A removed file is no longer a member of its unit.
            if let Some(unit) = unit_of(path, files) {
                senders.extend(self.users_of(&unit).filter(|user| user.path == unit));
            }

            for sender in senders {
                edges.extend_from_slice(&sender.edges);
            }
        }

        recipients.extend(modules_behind(edges, files).into_iter().map(|edge| edge.to));
        self.units_at(&recipients)
    }

    /// Returns the units that have `path` as their own path, a member or a dependency.
    fn users_of(&self, path: &Path) -> impl Iterator<Item = &UnitNode> + use<'_> {
        self.user_indexes(path).iter().map(|index| &self.units[*index])
    }

    fn user_indexes(&self, path: &Path) -> &[usize] {
        self.users.get(path.as_os_str()).map(Vec::as_slice).unwrap_or_default()
    }

    /// Returns the units whose own path is one of `paths`.
    fn units_at(&self, paths: &HashSet<PathBuf>) -> Vec<&UnitNode> {
        paths
            .iter()
            .flat_map(|path| self.users_of(path))
            .filter(|unit| paths.contains(&unit.path))
            .collect()
    }

    /// Returns the units whose check reads the file at `path`, or looks for it.
    ///
    /// The only way to find out which files a check reads is to run it. To save time, this function only
    /// checks the [`Self::possible_readers`].
    fn readers(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let changed = with_removed_directories(path, files);
        let candidates = self.possible_readers(path, &changed, files);

        // The results are not needed: the cache records what each check reads.
        for member in candidates.iter().flat_map(|unit| &unit.members) {
            files.get::<CheckedFile>(member);
        }

        let readers = files.readers::<CheckedFile>(&changed);
        let has_read =
            |unit: &&UnitNode| unit.members.iter().any(|member| readers.contains(member));
        candidates.into_iter().filter(has_read).map(|unit| unit.path.clone()).collect()
    }

    /// Returns the units that may read `file`. `changed` are its path and the paths of its removed directories.
    ///
    /// Any unit may read a data file, whose path is often computed. A unit only reads a source file if a member is
    /// in a directory above that file, or mentions the last component of a `changed` path, or if the unit is a
    /// dependency of such a unit.
    fn possible_readers(&self, file: &Path, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        if analyzers::analyzer_for(file, files).is_none() {
            return self.units.iter().collect();
        }

        let names: Vec<&str> =
            changed.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let may_read = |member: &PathBuf| {
            file.starts_with(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };

        let units = self.units.iter().filter(|unit| unit.members.iter().any(may_read)).collect();
        self.with_dependencies(units)
    }

    /// Returns the `pending` units, and the units that they depend on directly or indirectly.
    fn with_dependencies<'a>(&'a self, mut pending: Vec<&'a UnitNode>) -> Vec<&'a UnitNode> {
        let by_path: HashMap<&Path, &UnitNode> =
            self.units.iter().map(|unit| (&*unit.path, unit)).collect();

        let mut seen = HashSet::default();
        let mut units = Vec::new();
        while let Some(unit) = pending.pop() {
            if seen.insert(ptr::from_ref(unit)) {
                pending.extend(unit.edges.iter().filter_map(|edge| by_path.get(&*edge.to)));
                units.push(unit);
            }
        }
        units
    }
}

/// Returns the analyzer and the path of each unit in the repositories of the `changed` files.
fn find_units(changed: &[&Path], files: Files<'_>) -> Vec<(&'static dyn Analyzer, PathBuf)> {
    let repositories: BTreeSet<_> =
        changed.iter().map(|path| files.repository(parent(path))).collect();
    let trees: Vec<_> = repositories.iter().map(|root| files.tree(root)).collect();
    let listed = trees.iter().flat_map(|tree| tree.files()).map(|entry| &*entry.path);

    let mut seen = HashSet::default();
    let mut units = Vec::new();
    for path in listed.chain(changed.iter().copied()) {
        let Some(analyzer) = analyzers::analyzer_for(path, files) else { continue };
        let Some(unit) = analyzer.unit_of(path, files) else { continue };
        if seen.insert((Any::type_id(analyzer), unit.clone().into_os_string())) {
            units.push((analyzer, unit));
        }
    }
    units
}

/// Returns the path of the unit that the file at `path` belongs to.
fn unit_of(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    analyzers::analyzer_for(path, files)?.unit_of(path, files)
}

/// Returns `path`, and the directories that were removed together with that file: they have changed too.
pub(crate) fn with_removed_directories<'p>(path: &'p Path, files: Files<'_>) -> Vec<&'p Path> {
    let is_removed = |directory: &&Path| files.locate(parent(directory), directory).is_none();

    let mut paths = vec![path];
    paths.extend(path.ancestors().skip(1).take_while(is_removed));
    paths
}

/// Checks whether a file may be read by units that do not list it as a member or dependency. This is the case
/// for a removed file, and for a file without a known language, such as a template or a lock file.
pub(crate) fn may_be_read_as_data(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path).semantics() == Semantics::Unknown || files.file(parent(path), path).is_none()
}
