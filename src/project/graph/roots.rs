//! The roots of a repository, indexed by what they have to do with a change.

use super::changed_file::{ChangedFile, Changes, Kind};
use super::plan_edges;
use crate::analysis::{Edge, Reason};
use crate::db::{Files, parent};
use crate::path::is_hidden;
use crate::project::discover::belongs_to_tool;
use crate::terraform::environments::listing::{Cause, FileUse};
use crate::terraform::environments::overview::{is_planned, missing_variables};
use crate::terraform::model::Module;
use foldhash::HashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The roots that one file affects, each with the reason.
pub(super) type Reached<'a> = BTreeMap<&'a Path, Cause>;

/// The directories of all root modules, Terragrunt units and stacks.
#[derive(Default)]
pub(super) struct Roots<'a> {
    directories: BTreeSet<&'a Path>,
    /// For each module, the roots that run or call it.
    by_module: HashMap<PathBuf, Vec<&'a Path>>,
    /// For each variable, the roots with an environment that lacks it.
    by_missing_variable: HashMap<String, Vec<&'a Path>>,
    /// For the position of each changed file, the roots with an edge to it.
    by_change: HashMap<usize, Reached<'a>>,
}

impl<'a> Roots<'a> {
    /// Finds the roots among the `entries` of a repository, also in hidden directories that Git does not ignore.
    pub(super) fn find(
        entries: &'a BTreeSet<String>,
        changes: &Changes,
        repository: &Path,
        files: Files<'_>,
    ) -> Self {
        let code = entries.iter().map(Path::new).filter(|path| Kind::of(path) == Kind::Code);
        let directories = Vec::from_iter(code.map(parent).collect::<BTreeSet<_>>());

        let described = files.in_parallel(&directories, |&directory| {
            let below = directory.strip_prefix(repository).ok()?;
            let is_cache = belongs_to_tool(below)
                || (below.iter().any(is_hidden) && files.is_skipped(directory));
            if is_cache || !is_planned(directory, files) {
                return None;
            }
            Some(Root::new(directory, entries, changes, files))
        });

        let mut roots = Self::default();
        for (directory, root) in directories.into_iter().zip(described) {
            if let Some(root) = root {
                roots.add(directory, root);
            }
        }
        roots
    }

    fn add(&mut self, directory: &'a Path, root: Root) {
        self.directories.insert(directory);
        for module in root.modules {
            self.by_module.entry(module).or_default().push(directory);
        }
        for variable in root.missing_variables {
            self.by_missing_variable.entry(variable).or_default().push(directory);
        }
        for (change, cause) in root.causes {
            self.by_change.entry(change).or_default().insert(directory, cause);
        }
    }

    /// Returns the roots with an edge to the changed file at a position.
    pub(super) fn reaching(&self, change: usize) -> Reached<'a> {
        self.by_change.get(&change).cloned().unwrap_or_default()
    }

    pub(super) fn running(&self, module: &Path) -> &[&'a Path] {
        self.by_module.get(module).map_or(&[], Vec::as_slice)
    }

    pub(super) fn lacking(&self, variable: &str) -> &[&'a Path] {
        self.by_missing_variable.get(variable).map_or(&[], Vec::as_slice)
    }

    /// Returns the roots in and below a directory.
    pub(super) fn below(&self, directory: &Path) -> Vec<&'a Path> {
        let from_here =
            self.directories.range::<Path, _>((Bound::Included(directory), Bound::Unbounded));
        from_here.copied().take_while(|root| root.starts_with(directory)).collect()
    }

    pub(super) fn contains(&self, directory: &Path) -> bool {
        self.directories.contains(directory)
    }
}

/// What is kept of one root, so that its code can be freed.
struct Root {
    /// The modules that it runs or calls.
    modules: Vec<PathBuf>,
    missing_variables: BTreeSet<String>,
    /// The positions of the changed files that it has an edge to, each with the description of that edge.
    causes: Vec<(usize, Cause)>,
}

impl Root {
    fn new(
        directory: &Path,
        entries: &BTreeSet<String>,
        changes: &Changes,
        files: Files<'_>,
    ) -> Self {
        let edges = plan_edges::of_root(directory, entries, files);
        let missing_variables = missing_variables(directory, files);
        files.get::<Module>(directory).release(files);

        let mut edges_by_change: BTreeMap<usize, Vec<&Edge>> = BTreeMap::new();
        for edge in &edges {
            for change in changes.reached_by(edge) {
                edges_by_change.entry(change).or_default().push(edge);
            }
        }
        let causes = edges_by_change.into_iter().filter_map(|(change, edges)| {
            Some((change, describe(&edges, &changes.files[change], files)?))
        });

        let to_modules = edges.iter().filter(|edge| edge.passes_inputs());
        Self {
            modules: to_modules.map(|edge| edge.to.clone()).collect(),
            missing_variables,
            causes: causes.collect(),
        }
    }
}

/// Describes the most certain of the `edges` from a root to a changed file.
fn describe(edges: &[&Edge], change: &ChangedFile, files: Files<'_>) -> Option<Cause> {
    let best = edges.iter().min_by_key(|edge| !edge.is_certain)?;
    let reason = match (best.reason, best.is_certain) {
        (Reason::Runs | Reason::Calls, true) => FileUse::Runs,
        (Reason::Runs | Reason::Calls, false) => FileUse::MayRun,
        (_, true) => FileUse::Reads,
        (_, false) => FileUse::MayRead,
    };

    let mut loaded_as = Vec::new();
    if edges.iter().all(|edge| edge.reason == Reason::Loads) {
        loaded_as.extend(edges.iter().map(|edge| files.shown_name(&edge.to)));
    }

    Some(Cause {
        file: files.shown_name(&change.path),
        reason,
        is_certain: best.is_certain,
        loaded_as,
        variables: Arc::clone(&change.variables),
    })
}
