//! The call graph: which directory a `module` block runs, and which modules call a directory.

use super::{CallingFiles, Declaration, FileDefinitions, Module, SymbolKind, installed};
use crate::db::{Derived, Files};
use crate::omission::{NOT_CHECKED_OUT, NOT_INSTALLED};
use crate::path::is_same_path;
use crate::terraform::environments::declared::takes_inputs;
use foldhash::{HashMap, HashSet};
use std::collections::{BTreeSet, VecDeque};
use std::iter;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested calls that are followed.
const MAX_DEPTH: usize = 32;

impl Module {
    /// Returns the directory of the module that a call runs, or why it is not known.
    pub(crate) fn target(
        &self,
        call: &Declaration,
        files: Files<'_>,
    ) -> Result<PathBuf, &'static str> {
        let source = call.source().ok_or("the source is not a constant")?;
        if let Some(path) = source.local_path() {
            if files.is_in_missing_submodule(&self.directory, Path::new(&*path)) {
                return Err(NOT_CHECKED_OUT);
            }
            return files
                .directory(&self.directory, &*path)
                .ok_or("the source is not a directory of the repository");
        }

        let version = match call.call().and_then(|call| call.version.as_ref()) {
            Some(version) if version.text.as_deref() == Some("") => None,
            Some(version) => Some(version.constraint().ok_or("the version is not a constant")?),
            None => None,
        };

        let remote = installed::RemoteCall { name: call.symbol.name(), source, version };
        installed::find(&self.directory, &remote, files).ok_or(NOT_INSTALLED)
    }

    /// Returns the module that a call runs, if it is local or installed. A caller with `*.tofu` files is
    /// run with OpenTofu, so the result then omits each `*.tf` file that a `*.tofu` file replaces.
    pub(crate) fn called(&self, call: &Declaration, files: Files<'_>) -> Option<Arc<Self>> {
        let called = files.get::<Self>(&self.target(call, files).ok()?);
        if !called.files.iter().any(|file| file.is_replaced) || !self.has_tofu_files() {
            return Some(called);
        }

        let kept_files = called.files.iter().filter(|file| !file.is_replaced).cloned().collect();
        Some(Arc::new(called.with_files(kept_files)))
    }
}

/// Directories of modules, sorted.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Directories(Arc<[PathBuf]>);

impl Deref for Directories {
    type Target = [PathBuf];

    fn deref(&self) -> &[PathBuf] {
        &self.0
    }
}

impl FromIterator<PathBuf> for Directories {
    fn from_iter<I: IntoIterator<Item = PathBuf>>(directories: I) -> Self {
        Self(BTreeSet::from_iter(directories).into_iter().collect())
    }
}

/// Returns the local modules that the module in `directory` calls. Only reads files that may have calls.
pub(crate) fn local_calls(directory: &Path, files: Files<'_>) -> Directories {
    files.get::<LocalCalls>(directory).0.clone()
}

#[derive(PartialEq, Eq)]
struct LocalCalls(Directories);

impl Derived for LocalCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // A local source starts with a dot, as in `source = "./network"`, or with an escape for one.
        let may_call =
            |path: &&PathBuf| files.may_contain(path, "\".") || files.may_contain(path, "\"\\u");

        let mut called = Vec::new();
        for path in files.get::<CallingFiles>(directory).0.iter().filter(may_call) {
            let file = files.get::<FileDefinitions>(path);
            let paths =
                file.definitions.iter().filter_map(|definition| definition.source()?.local_path());
            called.extend(paths.filter_map(|path| files.directory(directory, &*path)));
        }
        Self(called.into_iter().collect())
    }
}

/// Returns the modules that call the module in `directory`. Searches the repository.
pub(crate) fn callers(directory: &Path, files: Files<'_>) -> Directories {
    files.get::<Callers>(directory).0.clone()
}

#[derive(PartialEq, Eq)]
struct Callers(Directories);

impl Derived for Callers {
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
        let mut callers: HashMap<PathBuf, Vec<PathBuf>> = HashMap::default();
        let tree = files.tree(root);
        for ((directory, _), calls) in
            tree.directories.iter().zip(tree.get_all::<LocalCalls>(files))
        {
            for called in calls.0.iter() {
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
    next: impl Fn(&Path) -> Directories,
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

/// Returns the modules that take inputs, among the one in `directory` and the local modules that it
/// calls, directly or not.
pub(crate) fn modules_with_inputs(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let modules = reachable(directory, |caller| local_calls(caller, files));
    modules.filter(|module| takes_inputs(&files.get(module), files)).collect()
}

/// The local and installed modules that a module calls.
#[derive(PartialEq, Eq)]
struct Targets(Directories);

impl Derived for Targets {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let calls = module
            .declarations
            .iter()
            .filter(|declaration| declaration.symbol.kind == SymbolKind::Module);
        Self(calls.filter_map(|call| module.target(call, files).ok()).collect())
    }
}

/// Returns the local and installed modules that the module in `caller` calls, after overrides are applied.
pub(crate) fn called_directories(caller: &Path, files: Files<'_>) -> Directories {
    files.get::<Targets>(caller).0.clone()
}

/// Checks whether the module in `caller` calls the module in `directory`, after overrides are applied.
pub(crate) fn runs(caller: &Path, directory: &Path, files: Files<'_>) -> bool {
    files.get::<Targets>(caller).0.iter().any(|target| is_same_path(target, directory))
}

/// Checks whether every chain of calls from the module in `directory` ends within [`MAX_DEPTH`] steps.
/// If not, modules may call each other, and a query that recurses into the called modules could deadlock.
pub(crate) fn has_finite_calls(directory: &Path, files: Files<'_>) -> bool {
    files.get::<HasFiniteCalls>(directory).0
}

#[derive(PartialEq, Eq)]
struct HasFiniteCalls(bool);

impl Derived for HasFiniteCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // The modules that are reached by exactly as many calls as there were rounds.
        let mut level = BTreeSet::from([directory.to_owned()]);
        for _ in 0..MAX_DEPTH {
            level =
                level.iter().flat_map(|caller| files.get::<Targets>(caller).0.to_vec()).collect();
        }
        Self(level.is_empty())
    }
}
