//! The call graph: which directories a module calls, and which modules call a directory.

use super::{CallingFiles, FileDefinitions, Module, SymbolKind};
use crate::db::{Derived, Files};
use crate::path::{absolute, is_same_path};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};
use std::iter;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested calls that are followed.
const MAX_DEPTH: usize = 32;

/// Directories of modules, sorted.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct ModuleDirectories(Arc<[PathBuf]>);

impl Deref for ModuleDirectories {
    type Target = [PathBuf];

    fn deref(&self) -> &[PathBuf] {
        &self.0
    }
}

impl FromIterator<PathBuf> for ModuleDirectories {
    fn from_iter<I: IntoIterator<Item = PathBuf>>(directories: I) -> Self {
        Self(BTreeSet::from_iter(directories).into_iter().collect())
    }
}

/// Returns the local modules that the module in `directory` calls. Only reads files that may have calls.
pub(crate) fn local_calls(directory: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<LocalCalls>(directory).directories.clone()
}

/// The calls in a module whose sources are local, or may be local.
#[derive(PartialEq, Eq)]
pub(crate) struct LocalCalls {
    /// The directories of the called modules that exist.
    pub(crate) directories: ModuleDirectories,
    /// The sources that are missing, lead through a symlink, or have gaps.
    pub(crate) other_sources: Vec<String>,
}

impl Derived for LocalCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut sources = possibly_local_sources(directory, files);
        let targets: ModuleDirectories =
            sources.iter().filter_map(|source| files.directory(directory, source)).collect();

        sources
            .retain(|source| targets.binary_search(&absolute(directory, source.as_ref())).is_err());
        Self { directories: targets, other_sources: sources }
    }
}

/// Returns the sources of the calls in `directory` that are relative paths, or are computed and may be.
fn possibly_local_sources(directory: &Path, files: Files<'_>) -> Vec<String> {
    let mut sources = Vec::new();

    for path in &files.get::<CallingFiles>(directory).0 {
        // This search only avoids parsing files that have no such source.
        if !files.text(path).is_some_and(|text| may_have_local_source(&text)) {
            continue;
        }

        for definition in &files.get::<FileDefinitions>(path).definitions {
            let Some(call) = definition.call() else { continue };

            if let Some(source) = &call.source {
                sources.extend(source.local_path().map(Cow::into_owned));
            } else {
                let module = files.get::<Module>(directory);
                sources.extend(module.computed_sources.get(&*definition.symbol.address).cloned());
            }
        }
    }
    sources
}

/// Checks whether a text may have a source that is computed, or that starts with a dot: `"./a"` or `"\u002e/a"`.
fn may_have_local_source(text: &str) -> bool {
    text.contains("\".") || text.contains("\\u") || text.split("source").any(assigns_computed_value)
}

/// Checks whether the text after the name of an attribute may assign more than a plain string, as in
/// `= local.source` or `": "${local.source}"`.
fn assigns_computed_value(after_name: &str) -> bool {
    let Some(value) = after_name.trim_start_matches([' ', '\t', '"']).strip_prefix(['=', ':'])
    else {
        return false;
    };
    let first_line = value.trim_start().lines().next();
    first_line.is_some_and(|line| !line.starts_with('"') || line.contains('{'))
}

/// Returns the modules that call the module in `directory`. Searches the repository.
pub(crate) fn callers(directory: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<ModuleCallers>(directory).0.clone()
}

/// The cached result of [`callers`].
#[derive(PartialEq, Eq)]
struct ModuleCallers(ModuleDirectories);

impl Derived for ModuleCallers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let graph = files.get::<CallGraph>(&files.repository(directory));
        Self(graph.callers.get(directory).into_iter().flatten().cloned().collect())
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
            for called in calls.directories.iter() {
                callers.entry(called.clone()).or_default().push(directory.clone());
            }
        }
        Self { callers }
    }
}

/// Returns `start`, followed by the directories that `next` leads to from it, in breadth-first order.
///
/// The search stops when the iterator is dropped, which matters for a module with thousands of callers.
pub(crate) fn reachable(
    start: &Path,
    next: impl Fn(&Path) -> ModuleDirectories,
) -> impl Iterator<Item = PathBuf> {
    let mut queue = VecDeque::from([start.to_owned()]);
    // Texts are hashed much faster than paths.
    let mut seen = HashSet::from_iter([start.as_os_str().to_owned()]);

    iter::from_fn(move || {
        let directory = queue.pop_front()?;
        for neighbor in next(&directory).iter() {
            if seen.insert(neighbor.clone().into()) {
                queue.push_back(neighbor.clone());
            }
        }
        Some(directory)
    })
}

/// Returns the local and installed modules that the module in `caller` calls, after overrides are applied.
pub(crate) fn called_directories(caller: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<CallTargets>(caller).0.clone()
}

/// Checks whether the module in `caller` calls the module in `directory`, after overrides are applied.
pub(crate) fn calls_directory(caller: &Path, directory: &Path, files: Files<'_>) -> bool {
    files.get::<CallTargets>(caller).0.iter().any(|target| is_same_path(target, directory))
}

/// The cached result of [`called_directories`].
#[derive(PartialEq, Eq)]
struct CallTargets(ModuleDirectories);

impl Derived for CallTargets {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let targets = module
            .declarations
            .iter()
            .filter(|declaration| declaration.symbol.kind == SymbolKind::Module)
            .filter_map(|call| module.target(call, files).ok())
            .collect();
        Self(targets)
    }
}

/// Checks whether every chain of calls from the module in `directory` ends within [`MAX_DEPTH`] steps.
/// If not, modules may call each other, and a query that recurses into the called modules could deadlock.
pub(crate) fn has_finite_calls(directory: &Path, files: Files<'_>) -> bool {
    files.get::<HasFiniteCalls>(directory).0
}

/// The cached result of [`has_finite_calls`].
#[derive(PartialEq, Eq)]
struct HasFiniteCalls(bool);

impl Derived for HasFiniteCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // After `n` rounds, these are the modules at the end of a chain of exactly `n` calls.
        let mut modules = BTreeSet::from([directory.to_owned()]);
        for _ in 0..MAX_DEPTH {
            modules = modules
                .iter()
                .flat_map(|caller| files.get::<CallTargets>(caller).0.to_vec())
                .collect();
        }
        Self(modules.is_empty())
    }
}
