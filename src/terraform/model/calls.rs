//! The call graph: which directory a `module` block runs, and which modules call a directory.

use super::{Call, ModuleSource, VersionText};
use super::{CallingFiles, Declaration, FileDefinitions, Module, SymbolKind, installed};
use super::{Constants, Sources};
use crate::db::{Derived, Files};
use crate::diagnostic::omission::UnknownTarget;
use crate::id::FileId;
use crate::path::{absolute, is_same_path};
use crate::types::partial::{MODULE_GAP, ROOT_GAP, UNKNOWN_GAP, UNKNOWN_TEXT};
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::iter;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested calls that are followed.
const MAX_DEPTH: usize = 32;

impl Module {
    /// Evaluates the sources that are no literals, for [`Self::computed_sources`].
    pub(super) fn compute_sources(&self, files: Files<'_>) -> BTreeMap<String, String> {
        let sources = LazyCell::new(|| Sources::new(self, files));
        let mut constants = None;

        let computed = self
            .call_blocks()
            .filter(|block| block.call.source.is_none() && block.merged.alternatives.is_empty());
        let evaluate = |call: &Declaration| {
            let constants = constants.get_or_insert_with(|| Constants::new(&sources));
            let value = constants.value_of(sources.argument(call, "source")?);
            let text = value.text().unwrap_or(UNKNOWN_TEXT).replace(MODULE_GAP, ".");
            let may_be_local = text.starts_with(['.', UNKNOWN_GAP, ROOT_GAP]);
            may_be_local.then(|| (call.symbol.address.to_string(), text))
        };
        computed.map(|block| block.merged).filter_map(evaluate).collect()
    }

    /// Returns the directory of the module that a call runs, or why it is not known.
    pub(crate) fn target(
        &self,
        call: &Declaration,
        files: Files<'_>,
    ) -> Result<PathBuf, UnknownTarget> {
        let source = call.source().ok_or(UnknownTarget::ComputedSource)?;
        if let Some(path) = source.local_path() {
            if files.is_in_missing_submodule(&self.directory, Path::new(&*path)) {
                return Err(UnknownTarget::MissingSubmodule);
            }
            return files.directory(&self.directory, &*path).ok_or(UnknownTarget::MissingDirectory);
        }

        let version = match call.call().and_then(|call| call.version.as_ref()) {
            Some(version) if version.text.as_deref() == Some("") => None,
            Some(version) => Some(version.constraint().ok_or(UnknownTarget::ComputedVersion)?),
            None => None,
        };

        let remote = installed::RemoteCall { name: call.symbol.name(), source, version };
        installed::find(&self.directory, &remote, files).ok_or(UnknownTarget::NotInstalled)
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

/// A `module` block as it is written.
pub(crate) struct CallBlock<'a> {
    pub(crate) file: FileId,
    pub(crate) call: &'a Call,
    /// The call with all overrides.
    pub(crate) merged: &'a Declaration,
}

impl<'a> CallBlock<'a> {
    /// Returns its source, unless an override file replaces that.
    pub(crate) fn source(&self) -> Option<&'a ModuleSource> {
        let source = self.call.source.as_ref()?;
        if !self.merged.overrides.is_empty()
            && let Some(merged) = self.merged.source()
            && (merged.span != source.span || merged.text != source.text)
        {
            return None;
        }
        Some(source)
    }

    /// Returns its version, unless an override file replaces that.
    pub(crate) fn version(&self) -> Option<&'a VersionText> {
        let version = self.call.version.as_ref()?;
        let merged_call = self.merged.call()?;
        if !self.merged.overrides.is_empty()
            && let Some(merged) = &merged_call.version
            && (merged.span != version.span || merged.text != version.text)
        {
            return None;
        }
        Some(version)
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
    files.get::<LocalCalls>(directory).found.clone()
}

/// The calls of a module that stay in its repository, or may.
#[derive(PartialEq, Eq)]
pub(crate) struct LocalCalls {
    pub(crate) found: Directories,
    /// The sources that are missing, lead through a symlink, or have gaps.
    pub(crate) other_sources: Vec<String>,
}

impl Derived for LocalCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut sources = Vec::new();
        let calling = files.get::<CallingFiles>(directory);
        for path in calling
            .0
            .iter()
            .filter(|path| files.text(path).is_some_and(|text| may_have_local_source(&text)))
        {
            let file = files.get::<FileDefinitions>(path);
            for call in file.definitions.iter().filter(|definition| definition.call().is_some()) {
                sources.extend(match call.source() {
                    Some(source) => source.local_path().map(Cow::into_owned),
                    None => files
                        .get::<Module>(directory)
                        .computed_sources
                        .get(&*call.symbol.address)
                        .cloned(),
                });
            }
        }

        let found: Directories =
            sources.iter().filter_map(|path| files.directory(directory, path)).collect();
        sources.retain(|path| found.binary_search(&absolute(directory, path.as_ref())).is_err());
        Self { found, other_sources: sources }
    }
}

/// Checks whether a text may have a source that starts with a dot or with an escape for one, or that is computed.
fn may_have_local_source(text: &str) -> bool {
    let is_computed = |rest: &str| {
        let value = rest.trim_start_matches([' ', '\t', '"']).strip_prefix(['=', ':']);
        let line = value.and_then(|value| value.trim_start().lines().next());
        line.is_some_and(|line| !line.starts_with('"') || line.contains('{'))
    };
    text.contains("\".") || text.contains("\\u") || text.split("source").any(is_computed)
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
            for called in calls.found.iter() {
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
