//! The call graph: which directories a module calls, and which modules call a directory.

use super::{LocalCalls, Module, SymbolKind};
use crate::db::{Derived, Files};
use crate::diagnostic::omission::UncheckedCall;
use foldhash::{HashMap, HashSet};
use std::collections::{BTreeSet, VecDeque};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{iter, mem};

/// Maximum depth of nested calls that are followed.
const MAX_DEPTH: usize = 32;

/// Directories of modules, sorted.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct ModuleDirectories {
    paths: Arc<[PathBuf]>,
}

impl Deref for ModuleDirectories {
    type Target = [PathBuf];

    fn deref(&self) -> &[PathBuf] {
        &self.paths
    }
}

impl FromIterator<PathBuf> for ModuleDirectories {
    fn from_iter<I: IntoIterator<Item = PathBuf>>(directories: I) -> Self {
        Self { paths: BTreeSet::from_iter(directories).into_iter().collect() }
    }
}

/// Checks whether any module calls the module in `directory`. Searches the repository.
pub(crate) fn has_callers(directory: &Path, files: Files<'_>) -> bool {
    !files.get::<ModuleCallers>(directory).directories.is_empty()
}

/// Returns the modules that call the module in `directory`. Searches the repository.
pub(crate) fn callers(directory: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<ModuleCallers>(directory).directories.clone()
}

/// The cached result of [`callers`].
#[derive(PartialEq, Eq)]
struct ModuleCallers {
    directories: ModuleDirectories,
}

impl Derived for ModuleCallers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let graph = files.get::<CallGraph>(&files.repository(directory));
        Self { directories: graph.callers.get(directory).into_iter().flatten().cloned().collect() }
    }
}

/// The callers of each local module in a repository.
struct CallGraph {
    callers: HashMap<PathBuf, Vec<PathBuf>>,
}

impl Derived for CallGraph {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(root);
        let calls_by_directory = tree.get_all::<LocalCalls>(files);

        let mut callers: HashMap<PathBuf, Vec<PathBuf>> = HashMap::default();
        for ((directory, _), calls) in tree.directories.iter().zip(calls_by_directory) {
            for child in calls.directories.iter() {
                callers.entry(child.clone()).or_default().push(directory.clone());
            }
        }
        Self { callers }
    }
}

/// Returns `start`, followed by the directories that `neighbors` leads to from `start`, in breadth-first order.
///
/// The search stops when the iterator is dropped, which matters for a module with thousands of callers.
pub(crate) fn reachable_directories(
    start: &Path,
    neighbors: impl Fn(&Path) -> ModuleDirectories,
) -> impl Iterator<Item = PathBuf> {
    let mut queue = VecDeque::from([start.to_owned()]);
    // The set holds strings, which are hashed much faster than paths.
    let mut seen = HashSet::from_iter([start.as_os_str().to_owned()]);

    iter::from_fn(move || {
        let directory = queue.pop_front()?;
        for neighbor in neighbors(&directory).iter() {
            if seen.insert(neighbor.clone().into()) {
                queue.push_back(neighbor.clone());
            }
        }
        Some(directory)
    })
}

/// Returns the local and installed modules that the module in `caller` calls, after overrides are applied.
pub(crate) fn child_directories(caller: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<CallTargets>(caller).directories.clone()
}

/// Checks whether the module in `caller` calls the module in `directory`, after overrides are applied.
pub(crate) fn calls_directory(caller: &Path, directory: &Path, files: Files<'_>) -> bool {
    files.get::<CallTargets>(caller).directories.iter().any(|target| target == directory)
}

/// The cached result of [`child_directories`].
#[derive(PartialEq, Eq)]
struct CallTargets {
    directories: ModuleDirectories,
}

impl Derived for CallTargets {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let directories = module
            .declarations
            .iter()
            .filter(|declaration| declaration.symbol.kind == SymbolKind::Module)
            .filter_map(|call| module.call_directory(call, files).ok())
            .collect();
        Self { directories }
    }
}

/// Checks whether every chain of calls from the module in `directory` ends within [`MAX_DEPTH`] steps.
/// If not, modules may call each other, and a query that recurses into the called modules could deadlock.
pub(crate) fn has_finite_calls(directory: &Path, files: Files<'_>) -> bool {
    matches!(*files.get::<CallDepth>(directory), CallDepth::Finite(_))
}

/// Returns why a call to the module in `directory` is not followed, if it isn't. A module without
/// [finite calls](has_finite_calls) always has such a call.
pub(crate) fn why_call_is_not_followed(
    directory: &Path,
    files: Files<'_>,
) -> Option<UncheckedCall> {
    match *files.get::<CallDepth>(directory) {
        CallDepth::Finite(depth) if depth < MAX_DEPTH => None,
        CallDepth::Finite(_) | CallDepth::TooDeep => {
            Some(UncheckedCall::DeepCalls { limit: MAX_DEPTH })
        }
        CallDepth::Cycle => Some(UncheckedCall::EndlessCalls),
    }
}

/// The length of the longest chain of calls from a module.
#[derive(PartialEq, Eq)]
enum CallDepth {
    /// At most [`MAX_DEPTH`].
    Finite(usize),
    TooDeep,
    Cycle,
}

impl Derived for CallDepth {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // After `n` rounds, these are the modules at the end of a chain of exactly `n` calls.
        let mut modules = BTreeSet::from([directory.to_owned()]);
        let mut visited = BTreeSet::new();
        for depth in 0..=MAX_DEPTH {
            let children = children_of(&modules, files);
            if children.is_empty() {
                return Self::Finite(depth);
            }
            visited.extend(mem::replace(&mut modules, children));
        }
        if has_cycle(visited, files) { Self::Cycle } else { Self::TooDeep }
    }
}

fn children_of(modules: &BTreeSet<PathBuf>, files: Files<'_>) -> BTreeSet<PathBuf> {
    modules.iter().flat_map(|caller| child_directories(caller, files).to_vec()).collect()
}

/// Checks whether some of the `modules` call each other, by removing those that none of the others calls.
fn has_cycle(mut modules: BTreeSet<PathBuf>, files: Files<'_>) -> bool {
    loop {
        let children = children_of(&modules, files);
        if modules.is_subset(&children) {
            return !modules.is_empty();
        }
        modules.retain(|module| children.contains(module));
    }
}
