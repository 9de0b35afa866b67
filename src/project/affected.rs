//! The files that a change of others can break.

use super::analyzers;
use super::checked::CheckedFile;
use crate::analysis::Analyzer;
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::languages::{FileType, Semantics};
use foldhash::{HashMap, HashSet};
use std::any::Any;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::ptr;

/// Returns the files of the units of the `changed` files, of the units that read them, of all units
/// that depend on these, and of those that get values from them.
pub(crate) fn affected(changed: &[&Path], files: Files<'_>) -> BTreeSet<PathBuf> {
    let graph = Graph::new(changed, files);
    let mut left: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
    left.extend(changed.iter().filter_map(|path| analyzers::of(path, files)?.unit_of(path, files)));
    for path in changed {
        if path.ends_with(FILE_NAME) {
            let configured = graph.units.iter().filter(|unit| unit.path.starts_with(parent(path)));
            left.extend(configured.map(|unit| unit.path.clone()));
        } else if may_be_read_as_data(path, files) {
            left.extend(graph.readers(path, files));
        }
    }
    let has_changed_config = |unit: &&Unit| {
        let config = unit.members.first().map(|member| files.config(member));
        config.is_some_and(|config| config.inputs.iter().any(|input| changed.contains(&&**input)))
    };
    left.extend(graph.units.iter().filter(has_changed_config).map(|unit| unit.path.clone()));
    let mut reached = HashSet::default();
    let mut affected = BTreeSet::new();
    while let Some(path) = left.pop() {
        for &at in graph.dependents.get(&path).into_iter().flatten() {
            if reached.insert(at) {
                left.push(graph.units[at].path.clone());
                affected.extend(graph.units[at].members.iter().cloned());
            }
        }
    }
    for path in changed {
        let Some(analyzer) = analyzers::of(path, files) else { continue };
        let recipients =
            analyzer.unit_of(path, files).map(|unit| analyzer.recipients(&unit, files));
        let units = graph
            .units
            .iter()
            .filter(|unit| recipients.iter().flatten().any(|path| *path == unit.path));
        affected.extend(units.flat_map(|unit| unit.members.iter().cloned()));
    }
    affected
}

/// Checks whether the dependencies between units can miss the readers of a file: it is removed, or
/// is a template, a lock file or other data.
fn may_be_read_as_data(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path).semantics() == Semantics::Unknown || files.file(parent(path), path).is_none()
}

struct Unit {
    path: PathBuf,
    members: Vec<PathBuf>,
    /// The units and files that it depends on.
    dependencies: Vec<PathBuf>,
}

/// The units of the repositories of a change.
#[derive(Default)]
struct Graph {
    units: Vec<Unit>,
    /// The indexes of the units that consist of a path or depend on it.
    dependents: HashMap<PathBuf, Vec<usize>>,
}

impl Graph {
    fn new(changed: &[&Path], files: Files<'_>) -> Self {
        let roots: BTreeSet<_> =
            changed.iter().map(|path| files.repository(parent(path))).collect();
        let trees: Vec<_> = roots.iter().map(|root| files.tree(root)).collect();
        let all = trees.iter().flat_map(|tree| tree.files()).map(|entry| &*entry.path);
        let mut graph = Self::default();
        let mut seen = HashSet::default();
        for path in all.chain(changed.iter().copied()) {
            let Some(analyzer) = analyzers::of(path, files) else { continue };
            let Some(unit) = analyzer.unit_of(path, files) else { continue };
            if seen.insert((Any::type_id(analyzer), unit.clone())) {
                graph.add(analyzer, unit, files);
            }
        }
        graph
    }

    fn add(&mut self, analyzer: &dyn Analyzer, path: PathBuf, files: Files<'_>) {
        let members = analyzer.members(&path, files);
        let dependencies = analyzer.dependencies(&path, files);
        for needed in members.iter().chain([&path]).chain(&dependencies) {
            self.dependents.entry(needed.clone()).or_default().push(self.units.len());
        }
        self.units.push(Unit { path, members, dependencies });
    }

    /// Returns the units whose check reads the file at `path`, or looks for it.
    ///
    /// Only a check shows what it reads. To save time, just the [`Self::candidates`] are checked.
    fn readers(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let is_removed = |path: &&Path| files.locate(parent(path), path).is_none();
        let removed_directories = path.ancestors().skip(1).take_while(is_removed);
        let changed: Vec<&Path> = [path].into_iter().chain(removed_directories).collect();
        let candidates = self.candidates(&changed, files);
        for member in candidates.iter().flat_map(|unit| &unit.members) {
            files.get::<CheckedFile>(member);
        }
        let readers = files.readers::<CheckedFile>(&changed);
        let has_read = |unit: &&Unit| unit.members.iter().any(|member| readers.contains(member));
        candidates.into_iter().filter(has_read).map(|unit| unit.path.clone()).collect()
    }

    /// Returns the units in the directories above the paths, those that contain one of their names,
    /// and all that they depend on.
    fn candidates(&self, paths: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let names: Vec<&str> = paths.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let may_read = |member: &PathBuf| {
            paths[0].starts_with(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };
        let by_path: HashMap<&Path, &Unit> =
            self.units.iter().map(|unit| (&*unit.path, unit)).collect();
        let mut left: Vec<&Unit> =
            self.units.iter().filter(|unit| unit.members.iter().any(may_read)).collect();
        let mut seen = HashSet::default();
        let mut candidates = Vec::new();
        while let Some(unit) = left.pop() {
            if seen.insert(ptr::from_ref(unit)) {
                left.extend(unit.dependencies.iter().filter_map(|path| by_path.get(&**path)));
                candidates.push(unit);
            }
        }
        candidates
    }
}
