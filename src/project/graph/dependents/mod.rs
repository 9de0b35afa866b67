//! The graph backwards: the units whose checks a changed file can break.

mod readers;

pub(crate) use readers::{may_be_read_as_data, with_removed_directories};

use super::modules_behind;
use crate::db::{Files, parent};
use crate::languages::interface::{Analyzer, EdgeReason, UnitEdge};
use crate::languages::terraform::edges::receivers_of_outputs;
use crate::languages::terraform::environments::declared::find_all_file_users;
use crate::languages::terragrunt::files_with_failures_of;
use crate::project::analyzers;
use crate::project::discovery::unrelated::is_unrelated_change;
use foldhash::{HashMap, HashSet};
use indexmap::IndexSet;
use std::any::{Any, TypeId};
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

/// A unit with its files and its dependencies.
pub(crate) struct UnitNode {
    pub(crate) path: PathBuf,
    pub(crate) members: Vec<PathBuf>,
    edges: Vec<UnitEdge>,
    /// The dialects whose rules are compared with its own.
    overlapping_dialects: Vec<PathBuf>,
}

impl UnitNode {
    fn new(path: PathBuf, members: Vec<PathBuf>, edges: Vec<UnitEdge>) -> Self {
        let overlaps = edges.iter().filter(|edge| edge.reason == EdgeReason::Overlaps);
        let overlapping_dialects = overlaps.map(|edge| edge.to.clone()).collect();
        Self { path, members, edges, overlapping_dialects }
    }

    /// Returns the paths of its members, its own path, and the paths of its dependencies.
    fn used_paths(&self) -> impl Iterator<Item = &PathBuf> {
        let dependencies = self.edges.iter().map(|edge| &edge.to);
        self.members.iter().chain([&self.path]).chain(dependencies)
    }
}

/// Maps paths to the indexes of units, without duplicates. A `PathBuf` is slower to hash than an `OsString`.
#[derive(Default)]
struct UnitsByPath(HashMap<OsString, Vec<usize>>);

impl UnitsByPath {
    /// Adds a unit. Units have to be added in the order of their indexes.
    fn add(&mut self, path: &Path, index: usize) {
        let indexes = self.0.entry(path.into()).or_default();
        if indexes.last() != Some(&index) {
            indexes.push(index);
        }
    }

    fn get(&self, path: &Path) -> impl Iterator<Item = usize> + use<'_> {
        self.0.get(path.as_os_str()).into_iter().flatten().copied()
    }
}

/// All units in the repositories that contain the changed files, with their dependencies.
///
/// One module can have thousands of users, and a change can list thousands of files. So each query takes all paths at
/// once, and visits a unit only once.
pub(crate) struct UnitGraph {
    units: Vec<UnitNode>,
    /// The units by their own paths. Units of different languages can share a directory.
    by_own_path: UnitsByPath,
    /// The units by the paths that they [use](UnitNode::used_paths).
    users: UnitsByPath,
}

impl UnitGraph {
    pub(crate) fn new(changed: &[&Path], files: Files<'_>) -> Self {
        let found = find_units(changed, files);

        let mut former_dependencies: HashMap<TypeId, Vec<&Path>> = HashMap::default();
        for (analyzer, _) in &found {
            former_dependencies
                .entry(Any::type_id(*analyzer))
                .or_insert_with(|| analyzer.possible_former_dependencies(changed));
        }

        let units = files.in_parallel(&found, |(analyzer, path)| {
            let candidates = &former_dependencies[&Any::type_id(*analyzer)];
            let mut edges = analyzer.edges(path, files);
            edges.extend(analyzer.former_edges(path, candidates, files));
            UnitNode::new(path.clone(), analyzer.members(path, files), edges)
        });

        let mut by_own_path = UnitsByPath::default();
        let mut users = UnitsByPath::default();
        for (index, unit) in units.iter().enumerate() {
            by_own_path.add(&unit.path, index);
            for path in unit.used_paths() {
                users.add(path, index);
            }
        }
        Self { units, by_own_path, users }
    }

    /// Returns the units that have one of the `changed` files, depend on such a unit, or get their inputs from it.
    /// A unit can occur several times.
    pub(crate) fn units_affected_by(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let mut units = self.changed_and_dependents(changed, files);
        units.extend(self.units_with_inputs_from(changed, files));
        units
    }

    /// Returns those of the `changed` files that affect a unit at one of the `paths`. This is the reverse of
    /// [`Self::units_affected_by`].
    pub(crate) fn files_affecting<'c>(
        &self,
        paths: impl IntoIterator<Item: AsRef<Path>>,
        changed: impl Iterator<Item = &'c Path>,
        files: Files<'_>,
    ) -> Vec<&'c Path> {
        let affected = self.indexes_at(paths);
        let mut sources = self.with_senders(affected.clone());
        sources.extend(self.with_dependencies(affected));

        let is_source = |index| sources.contains(&index);
        let is_used = |path: &PathBuf| self.users.get(path).any(is_source);
        let has_source = |path: &PathBuf| self.by_own_path.get(path).any(is_source);
        changed
            .filter(|path| {
                files.aliases(path).iter().any(is_used)
                    || unit_of(path, files).iter().any(has_source)
                    || find_all_file_users(path, files).iter().any(has_source)
            })
            .collect()
    }

    /// Returns the units that have one of the `changed` files, or depend on such a unit directly or indirectly.
    fn changed_and_dependents(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let mut paths: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
        paths.extend(paths_of_units(changed, files));
        self.transitive_dependents(paths)
    }

    /// Returns the units with an input that is computed from an output which the `changed` files may alter.
    pub(crate) fn receivers_of_outputs(
        &self,
        changed: &[&Path],
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let mut dependents = self.changed_and_dependents(changed, files);
        let sources: HashSet<&Path> = dependents.iter().map(|unit| &*unit.path).collect();

        // All modules behind a changed unit are affected anyway.
        let changed_units = paths_of_units(changed, files);
        dependents.retain(|unit| !changed_units.contains(&unit.path));

        let edges_by_unit = files.in_parallel(&dependents, |unit| {
            receivers_of_outputs(&unit.path, &unit.edges, &sources, files)
        });

        let receivers = modules_behind(edges_by_unit.concat(), files);
        self.units_at(receivers.iter().map(|edge| &edge.to))
    }

    /// Returns the configurations that a changed unit includes or reads, also through a changed file. They are checked
    /// in the context of that unit.
    pub(crate) fn configurations_included_by(&self, changed: &[&Path]) -> Vec<&UnitNode> {
        let users: IndexSet<usize> = changed.iter().flat_map(|path| self.users.get(path)).collect();
        let edges = self.nodes(users).flat_map(|user| &user.edges);
        self.units_at(edges.filter(|edge| edge.reason == EdgeReason::Includes).map(|edge| &edge.to))
    }

    /// Returns the shared configurations that report the mistakes of the `affected` Terragrunt units. Other shared
    /// files stay out of the run, since checking one means evaluating all units that include it.
    pub(crate) fn configurations_failing_for(
        &self,
        affected: &[&UnitNode],
        files: Files<'_>,
    ) -> Vec<&UnitNode> {
        let units: IndexSet<&Path> = affected.iter().map(|unit| &*unit.path).collect();
        let units = Vec::from_iter(units);
        let paths = files.in_parallel(&units, |unit| files_with_failures_of(unit, files));
        self.units_at(paths.iter().flatten())
    }

    /// Returns the units that contain a `pending` path, or depend on such a path directly or indirectly.
    pub(crate) fn transitive_dependents(&self, mut pending: Vec<PathBuf>) -> Vec<&UnitNode> {
        let mut seen_paths = HashSet::default();
        let mut dependents = IndexSet::new();
        let mut followed = HashSet::default();

        while let Some(path) = pending.pop() {
            if !seen_paths.insert(path.clone().into_os_string()) {
                continue;
            }

            for index in self.users.get(&path) {
                dependents.insert(index);

                // An overlap is only reported in the dialect, so it changes nothing for the users of that dialect.
                let unit = &self.units[index];
                if !unit.overlapping_dialects.contains(&path) && followed.insert(index) {
                    pending.push(unit.path.clone());
                }
            }
        }
        self.nodes(dependents).collect()
    }

    /// Returns the units that get values from the units which have or include one of the `changed` files.
    fn units_with_inputs_from(&self, changed: &[&Path], files: Files<'_>) -> Vec<&UnitNode> {
        let aliases: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
        let mut senders: IndexSet<usize> =
            aliases.iter().flat_map(|path| self.users.get(path)).collect();

        // A removed file is no longer a member of its unit.
        senders.extend(self.indexes_at(paths_of_units(changed, files)));

        let sent = self.nodes(senders).flat_map(|sender| &sender.edges);
        let mut edges: Vec<UnitEdge> = sent.filter(|edge| edge.passes_inputs()).cloned().collect();

        // A declared variable file can have any name and place.
        for path in changed {
            edges.extend(UnitEdge::all(EdgeReason::Runs, find_all_file_users(path, files).iter()));
        }
        self.units_at(modules_behind(edges, files).iter().map(|edge| &edge.to))
    }

    /// Adds the units that the `units` depend on, directly or indirectly.
    fn with_dependencies(&self, units: IndexSet<usize>) -> IndexSet<usize> {
        closure(units, |index| {
            self.units[index].edges.iter().flat_map(|edge| self.by_own_path.get(&edge.to))
        })
    }

    /// Adds the units that pass inputs to the `units`, directly or indirectly.
    fn with_senders(&self, units: IndexSet<usize>) -> IndexSet<usize> {
        let mut senders = UnitsByPath::default();
        for (index, unit) in self.units.iter().enumerate() {
            for edge in unit.edges.iter().filter(|edge| edge.passes_inputs()) {
                senders.add(&edge.to, index);
            }
        }
        closure(units, |index| senders.get(&self.units[index].path))
    }

    /// Returns the units whose own path is one of `paths`.
    fn units_at(&self, paths: impl IntoIterator<Item: AsRef<Path>>) -> Vec<&UnitNode> {
        self.nodes(self.indexes_at(paths)).collect()
    }

    fn indexes_at(&self, paths: impl IntoIterator<Item: AsRef<Path>>) -> IndexSet<usize> {
        paths.into_iter().flat_map(|path| self.by_own_path.get(path.as_ref())).collect()
    }

    fn nodes(&self, indexes: IndexSet<usize>) -> impl Iterator<Item = &UnitNode> {
        indexes.into_iter().map(|index| &self.units[index])
    }
}

/// Adds all units that can be reached from the `units` through their `neighbors`.
fn closure<I: Iterator<Item = usize>>(
    mut units: IndexSet<usize>,
    neighbors: impl Fn(usize) -> I,
) -> IndexSet<usize> {
    // The set grows while it is searched.
    let mut next = 0;
    while let Some(&index) = units.get_index(next) {
        units.extend(neighbors(index));
        next += 1;
    }
    units
}

/// Returns the analyzer and the path of each unit in the repositories of the `changed` files.
fn find_units(changed: &[&Path], files: Files<'_>) -> Vec<(&'static dyn Analyzer, PathBuf)> {
    let repositories: BTreeSet<_> =
        changed.iter().map(|path| files.repository(parent(path))).collect();
    let trees: Vec<_> = repositories.iter().map(|root| files.tree(root)).collect();
    let listed = trees
        .iter()
        .flat_map(|tree| tree.files().map(|entry| &entry.path).chain(&tree.linked_units));

    let mut seen = HashSet::default();
    let mut units = Vec::new();
    for path in listed.map(PathBuf::as_path).chain(changed.iter().copied()) {
        let Some(analyzer) = analyzer_of(path, files) else { continue };
        let Some(unit) = analyzer.unit_of(path, files) else { continue };
        if seen.insert((Any::type_id(analyzer), unit.clone().into_os_string())) {
            units.push((analyzer, unit));
        }
    }
    units
}

/// Returns the analyzer of a file. A change can list large scripts and data files that clearly aren't HCL. Parsing them
/// to make sure would take longer than checking all the code.
fn analyzer_of(path: &Path, files: Files<'_>) -> Option<&'static dyn Analyzer> {
    if is_unrelated_change(path, files) { None } else { analyzers::analyzer_for(path, files) }
}

/// Returns the paths of the units that the `changed` files belong to.
fn paths_of_units(changed: &[&Path], files: Files<'_>) -> HashSet<PathBuf> {
    changed.iter().filter_map(|path| unit_of(path, files)).collect()
}

/// Returns the path of the unit that the file at `path` belongs to.
fn unit_of(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    analyzer_of(path, files)?.unit_of(path, files)
}
