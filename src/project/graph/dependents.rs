//! The graph backwards: the units whose checks a changed file can break.

use super::{modules_behind, modules_with_values_in};
use crate::analysis::{Edge, Reason};
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::languages::{FileType, Semantics};
use crate::project::analyzers;
use crate::project::check::results::CheckedFile;
use crate::terraform::edges::receivers_of_outputs;
use foldhash::{HashMap, HashSet};
use std::any::Any;
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::ptr;

/// A node of the graph.
pub(crate) struct Unit {
    pub(crate) path: PathBuf,
    pub(crate) members: Vec<PathBuf>,
    edges: Vec<Edge>,
}

/// All units in the repositories that contain the changed files, with their dependencies.
pub(crate) struct Dependents {
    units: Vec<Unit>,
    /// Maps a path to the indexes of the units that have it as their own path, a member or a dependency. A
    /// `PathBuf` is slower to hash.
    dependents: HashMap<OsString, Vec<usize>>,
}

impl Dependents {
    pub(crate) fn new(changed: &[&Path], files: Files<'_>) -> Self {
        let roots: BTreeSet<_> =
            changed.iter().map(|path| files.repository(parent(path))).collect();
        let trees: Vec<_> = roots.iter().map(|root| files.tree(root)).collect();
        let all = trees.iter().flat_map(|tree| tree.files()).map(|entry| &*entry.path);

        let mut seen = HashSet::default();
        let mut found = Vec::new();
        for path in all.chain(changed.iter().copied()) {
            let Some(analyzer) = analyzers::of(path, files) else { continue };
            let Some(unit) = analyzer.unit_of(path, files) else { continue };
            if seen.insert((Any::type_id(analyzer), unit.clone().into_os_string())) {
                found.push((analyzer, unit));
            }
        }

        let units = files.in_parallel(&found, |(analyzer, path)| Unit {
            path: path.clone(),
            members: analyzer.members(path, files),
            edges: analyzer.edges(path, files),
        });

        let mut dependents: HashMap<_, Vec<_>> = HashMap::default();
        for (at, Unit { path, members, edges }) in units.iter().enumerate() {
            for needed in members.iter().chain([path]).chain(edges.iter().map(|edge| &edge.to)) {
                dependents.entry(needed.into()).or_default().push(at);
            }
        }
        Self { units, dependents }
    }

    /// Returns the units that have one of the `changed` files, depend on those, or get their inputs from them. A
    /// unit can occur several times.
    pub(crate) fn affected_by(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let mut units = self.changed_and_dependents(changed, files);
        units.extend(self.units_with_inputs_from(changed, files));
        units
    }

    /// Returns the units that have one of the `changed` files, or depend on those directly or indirectly.
    fn changed_and_dependents(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let mut paths: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
        paths.extend(
            changed.iter().filter_map(|path| analyzers::of(path, files)?.unit_of(path, files)),
        );
        self.transitive_dependents(paths)
    }

    /// Returns the units with an input that is computed from an output which the `changed` files may alter.
    pub(crate) fn receivers_of_outputs(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let dependents = self.changed_and_dependents(changed, files);
        let sources: HashSet<&Path> = dependents.iter().map(|unit| &*unit.path).collect();

        let receivers = files.in_parallel(&dependents, |unit| {
            modules_behind(receivers_of_outputs(&unit.path, &unit.edges, &sources, files), files)
        });
        self.units_at(&receivers.into_iter().flatten().map(|edge| edge.to).collect())
    }

    /// Returns the configurations that a changed unit includes or reads, also through a changed file. They are checked in
    /// the context of that unit.
    pub(crate) fn included_by(&self, changed: &[&Path]) -> Vec<&Unit> {
        let users = changed.iter().flat_map(|path| self.users_of(path));
        let edges =
            users.flat_map(|user| &user.edges).filter(|edge| edge.reason == Reason::Includes);
        self.units_at(&edges.map(|edge| edge.to.clone()).collect())
    }

    /// Returns the paths of the units that read one of the `changed` files as data or as configuration.
    pub(crate) fn readers_of_all(&self, changed: &[&Path], files: Files<'_>) -> Vec<PathBuf> {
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
    pub(crate) fn transitive_dependents(&self, mut pending: Vec<PathBuf>) -> Vec<&Unit> {
        let mut seen = HashSet::default();
        let mut units = Vec::new();
        while let Some(path) = pending.pop() {
            for &at in self.dependents.get(path.as_os_str()).into_iter().flatten() {
                let unit = &self.units[at];
                // An overlap is only reported in the dialect, so it changes nothing for the users of that.
                if unit.edges.iter().any(|edge| edge.reason == Reason::Overlaps && edge.to == path)
                {
                    units.push(unit);
                } else if seen.insert(at) {
                    pending.push(unit.path.clone());
                    units.push(unit);
                }
            }
        }
        units
    }

    /// Returns the units that get values from the units which have or include one of the `changed` files.
    fn units_with_inputs_from(&self, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        let mut recipients = HashSet::default();
        let mut edges = Vec::new();

        for path in changed {
            // A declared file of values can have any name and place.
            recipients.extend(modules_with_values_in(path, files));

            // A removed file is no longer a member of its unit.
            let own = analyzers::of(path, files).and_then(|analyzer| analyzer.unit_of(path, files));
            let users = files.aliases(path).into_iter().flat_map(|path| self.users_of(&path));
            let senders = users.chain(self.units_at(&own.into_iter().collect()));
            edges.extend(senders.flat_map(|sender| sender.edges.clone()));
        }

        recipients.extend(modules_behind(edges, files).into_iter().map(|edge| edge.to));
        self.units_at(&recipients)
    }

    /// Returns the units that have `path` as their own path, a member or a dependency.
    fn users_of(&self, path: &Path) -> impl Iterator<Item = &Unit> + use<'_> {
        self.dependents.get(path.as_os_str()).into_iter().flatten().map(|at| &self.units[*at])
    }

    fn units_at(&self, paths: &HashSet<PathBuf>) -> Vec<&Unit> {
        let candidates = paths.iter().flat_map(|path| self.users_of(path));
        candidates.filter(|unit| paths.contains(&unit.path)).collect()
    }

    /// Returns the units whose check reads the file at `path`, or looks for it.
    ///
    /// The only way to find out which files a check reads is to run it. To save time, this function only
    /// checks the [`Self::candidates`].
    fn readers(&self, path: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let changed = with_removed_directories(path, files);
        let candidates = self.candidates(path, &changed, files);

        // The results are not needed: the cache records what each check reads.
        for member in candidates.iter().flat_map(|unit| &unit.members) {
            files.get::<CheckedFile>(member);
        }

        let readers = files.readers::<CheckedFile>(&changed);
        let has_read = |unit: &&Unit| unit.members.iter().any(|member| readers.contains(member));
        candidates.into_iter().filter(has_read).map(|unit| unit.path.clone()).collect()
    }

    /// Returns the units that may read `file`. `changed` are its path and those of its removed directories.
    ///
    /// Any unit may read a data file, whose path is often computed. It only reads a source file if a member is
    /// in a directory above that, or mentions the last component of one of these paths, or if it is a
    /// dependency of such a unit.
    fn candidates(&self, file: &Path, changed: &[&Path], files: Files<'_>) -> Vec<&Unit> {
        if analyzers::of(file, files).is_none() {
            return self.units.iter().collect();
        }

        let names: Vec<&str> =
            changed.iter().filter_map(|path| path.file_name()?.to_str()).collect();
        let may_read = |member: &PathBuf| {
            file.starts_with(parent(member))
                || names.iter().any(|name| files.may_contain(member, name))
        };

        let by_path: HashMap<&Path, &Unit> =
            self.units.iter().map(|unit| (&*unit.path, unit)).collect();
        let mut pending: Vec<&Unit> =
            self.units.iter().filter(|unit| unit.members.iter().any(may_read)).collect();
        let mut seen = HashSet::default();
        let mut candidates = Vec::new();
        while let Some(unit) = pending.pop() {
            if seen.insert(ptr::from_ref(unit)) {
                pending.extend(unit.edges.iter().filter_map(|edge| by_path.get(&*edge.to)));
                candidates.push(unit);
            }
        }
        candidates
    }
}

/// Returns `path`, and the directories that were removed together with that file: they have changed too.
pub(crate) fn with_removed_directories<'p>(path: &'p Path, files: Files<'_>) -> Vec<&'p Path> {
    let is_removed = |path: &&Path| files.locate(parent(path), path).is_none();
    [path].into_iter().chain(path.ancestors().skip(1).take_while(is_removed)).collect()
}

/// Checks whether a file may be read by units that do not list it as a member or dependency. This is the case
/// for a removed file, and for a file without a known language, such as a template or a lock file.
pub(crate) fn may_be_read_as_data(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path).semantics() == Semantics::Unknown || files.file(parent(path), path).is_none()
}
