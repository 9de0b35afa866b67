//! The roots of a repository, indexed by what they have to do with a change.

use super::changed_file::{ChangedFile, ChangedFiles, FileCategory};
use super::plan_edges::edges_of_plan;
use crate::db::{Files, parent};
use crate::languages::interface::{EdgeReason, UnitEdge};
use crate::languages::terraform::model::Module;
use crate::languages::terraform::overview::listing::{AffectingFile, FileUse};
use crate::languages::terraform::overview::{can_be_planned, missing_variables};
use crate::source::path::is_hidden;
use crate::source::tool_directories::DirectoryTrait;
use foldhash::HashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The roots that one file affects, each with the reason.
pub(super) type ReachedRoots<'a> = BTreeMap<&'a Path, AffectingFile>;

/// The directories of all root modules, Terragrunt units and stacks.
#[derive(Default)]
pub(super) struct RootIndex<'a> {
    directories: BTreeSet<&'a Path>,
    /// For each module, the roots that run or call it.
    by_module: HashMap<PathBuf, Vec<&'a Path>>,
    /// For each variable, the roots with an environment that lacks it.
    by_missing_variable: HashMap<String, Vec<&'a Path>>,
    /// For the position of each changed file, the roots with an edge to it.
    by_change: HashMap<usize, ReachedRoots<'a>>,
}

impl<'a> RootIndex<'a> {
    /// Finds the roots among the `entries` of a repository, also in hidden directories that Git does not ignore.
    pub(super) fn new(
        entries: &'a BTreeSet<String>,
        changes: &ChangedFiles,
        repository: &Path,
        files: Files<'_>,
    ) -> Self {
        let with_code: BTreeSet<&Path> = entries
            .iter()
            .map(Path::new)
            .filter(|path| FileCategory::of(path) == FileCategory::Code)
            .map(parent)
            .collect();
        let directories = Vec::from_iter(with_code);

        let summaries = files.in_parallel(&directories, |&directory| {
            if !is_root(directory, repository, files) {
                return None;
            }
            Some(RootSummary::new(directory, entries, changes, files))
        });

        let mut roots = Self::default();
        for (directory, summary) in directories.into_iter().zip(summaries) {
            if let Some(summary) = summary {
                roots.add(directory, summary);
            }
        }
        roots
    }

    fn add(&mut self, directory: &'a Path, root: RootSummary) {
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
    pub(super) fn roots_with_edge_to(&self, change: usize) -> ReachedRoots<'a> {
        self.by_change.get(&change).cloned().unwrap_or_default()
    }

    /// Returns the roots that run or call a module.
    pub(super) fn roots_of_module(&self, module: &Path) -> &[&'a Path] {
        self.by_module.get(module).map_or_default(Vec::as_slice)
    }

    /// Returns the roots with an environment that lacks a value for a variable.
    pub(super) fn roots_without_value(&self, variable: &str) -> &[&'a Path] {
        self.by_missing_variable.get(variable).map_or_default(Vec::as_slice)
    }

    /// Returns the roots in and below a directory.
    pub(super) fn roots_below(&self, directory: &Path) -> Vec<&'a Path> {
        self.directories
            .range::<Path, _>((Bound::Included(directory), Bound::Unbounded))
            .copied()
            .take_while(|root| root.starts_with(directory))
            .collect()
    }

    pub(super) fn contains(&self, directory: &Path) -> bool {
        self.directories.contains(directory)
    }
}

/// Checks whether a directory with code is planned by itself, and is not a cache.
fn is_root(directory: &Path, repository: &Path, files: Files<'_>) -> bool {
    let Ok(relative) = directory.strip_prefix(repository) else { return false };

    let is_cache = DirectoryTrait::Managed.covers(relative)
        || (relative.iter().any(is_hidden) && files.is_ignored_or_excluded(directory));
    !is_cache && can_be_planned(directory, files)
}

/// What is kept of one root, so that its code can be freed.
struct RootSummary {
    /// The modules that it runs or calls.
    modules: Vec<PathBuf>,
    /// The variables that one of its environments lacks.
    missing_variables: BTreeSet<String>,
    /// The positions of the changed files that it has an edge to, each with the description of that edge.
    causes: Vec<(usize, AffectingFile)>,
}

impl RootSummary {
    fn new(
        directory: &Path,
        entries: &BTreeSet<String>,
        changes: &ChangedFiles,
        files: Files<'_>,
    ) -> Self {
        let edges = edges_of_plan(directory, entries, files);
        let missing_variables = missing_variables(directory, files);
        files.get::<Module>(directory).release(files);

        let mut edges_by_change: BTreeMap<usize, Vec<&UnitEdge>> = BTreeMap::new();
        for edge in &edges {
            for change in changes.targets_of(edge) {
                edges_by_change.entry(change).or_default().push(edge);
            }
        }

        let mut causes = Vec::new();
        for (change, edges) in edges_by_change {
            if let Some(cause) = describe_cause(&edges, &changes.files[change], files) {
                causes.push((change, cause));
            }
        }

        let modules =
            edges.iter().filter(|edge| edge.passes_inputs()).map(|edge| edge.to.clone()).collect();
        Self { modules, missing_variables, causes }
    }
}

/// Describes the most certain of the `edges` from a root to a changed file.
fn describe_cause(
    edges: &[&UnitEdge],
    change: &ChangedFile,
    files: Files<'_>,
) -> Option<AffectingFile> {
    let best = edges.iter().min_by_key(|edge| !edge.is_certain)?;
    let reason = match best.reason {
        EdgeReason::Runs | EdgeReason::Calls if best.is_certain => FileUse::Runs,
        EdgeReason::Runs | EdgeReason::Calls => FileUse::MayRun,
        _ if best.is_certain => FileUse::Reads,
        _ => FileUse::MayRead,
    };

    let mut loaded_as = Vec::new();
    if edges.iter().all(|edge| edge.reason == EdgeReason::Loads) {
        loaded_as.extend(edges.iter().map(|edge| files.shown_name(&edge.to)));
    }

    Some(AffectingFile {
        file: files.shown_name(&change.path),
        reason,
        is_certain: best.is_certain,
        variable_file_paths: loaded_as,
        variables: Arc::clone(&change.variables),
    })
}
