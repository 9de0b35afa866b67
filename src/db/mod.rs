//! What the checks of units can read. A unit is a set of files that are checked together, such as a
//! Rootform source root or a Terraform module.
//!
//! All reads go through [`Files`], which computes each [`Derived`] value once and records what it
//! has read. A change therefore discards exactly the results that depend on it, and a result does
//! not depend on the files that were requested.

mod all_entries;
mod cache;
mod disk;
mod equal_files;
mod git_config;
mod ignored;
mod parallel;
mod parsed;
mod repository;
mod submodules;
#[cfg(test)]
mod tests;
mod watch;

pub(crate) use all_entries::AllEntries;
pub(crate) use cache::{Derived, lock};
pub(crate) use disk::{Entry, EntryKind, Listing, SMALL_FILE, Text};
pub(crate) use ignored::IGNORE_FILES;
pub(crate) use parallel::STACK_SIZE;
pub(crate) use parsed::ParsedFile;
pub(crate) use repository::Tree;
pub(crate) use watch::Stamps;

use crate::config::{ConfigFinder, LoadedConfig};
use crate::path::{SharedPath, split_plain};
use crate::schema::find::Schemas;
use crate::source::Documents;
use cache::{Cache, Node};
use disk::Size;
use equal_files::EqualFiles;
use foldhash::HashMap;
use indexmap::IndexMap;
use repository::{RepositoryRoot, Resolved};
use std::any::Any;
use std::collections::BTreeMap;
use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Where the files of a workspace are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Storage {
    /// On the disk, unless a text was set.
    Disk,
    /// Only the texts that were set exist.
    Memory,
    /// There is one text without a path. The rest of its unit is unknown.
    Excerpt,
}

/// The files of a project, and everything that was computed from them.
pub(crate) struct Workspace {
    pub(crate) documents: Arc<Documents>,
    pub(crate) finder: ConfigFinder,
    pub(crate) schemas: Schemas,
    pub(crate) storage: Storage,
    /// Directories that take the place of the repository if there is none. The first that contains a
    /// file applies.
    pub(crate) boundaries: Vec<PathBuf>,
    /// The directories that were given by name.
    pub(crate) named_directories: Vec<PathBuf>,
    /// The excluded paths that the user has named, so that their values are not secret.
    pub(crate) named_exclusions: Vec<PathBuf>,
    /// The state of everything that was read, if changes on the disk have to be detected.
    pub(crate) stamps: Option<Stamps>,
    /// Whether [`Files::release`] frees anything.
    pub(crate) frees_units: bool,
    /// Whether values record their readers. A run that changes nothing does not need that.
    pub(crate) records_readers: bool,
    /// The number of threads; 0 uses all cores.
    pub(crate) threads: usize,
    /// Options of the run, at most one of each type.
    options: AssertUnwindSafe<Vec<Arc<dyn Any + Send + Sync>>>,
    /// In the order of the requests, which is nearly sorted.
    requested: IndexMap<SharedPath, Request, foldhash::fast::RandomState>,
    /// Entries that replace those on the disk, by directory. `None` hides an entry.
    overlay: HashMap<PathBuf, BTreeMap<PathBuf, Option<EntryKind>>>,
    cache: AssertUnwindSafe<Cache>,
    equal_files: AssertUnwindSafe<EqualFiles>,
    outdated: AssertUnwindSafe<Vec<Arc<Node>>>,
}

/// How a file was requested.
pub(crate) struct Request {
    /// The path, as it is shown.
    pub(crate) shown: PathBuf,
    /// Whether it was given by name and not found in a directory.
    pub(crate) is_named: bool,
}

/// The sorted paths of the requested files.
pub(crate) struct Requested(pub(crate) Vec<SharedPath>);

impl Derived for Requested {
    fn derive(_: &Path, files: Files<'_>) -> Self {
        let mut paths: Vec<_> = files.workspace.requested.keys().cloned().collect();
        paths.sort();
        Self(paths)
    }
}

impl Workspace {
    pub(crate) fn new(documents: Arc<Documents>, finder: ConfigFinder, schemas: Schemas) -> Self {
        Self {
            documents,
            finder,
            schemas,
            storage: Storage::Disk,
            boundaries: Vec::new(),
            named_directories: Vec::new(),
            named_exclusions: Vec::new(),
            stamps: None,
            frees_units: false,
            records_readers: true,
            threads: 0,
            options: AssertUnwindSafe::default(),
            requested: IndexMap::default(),
            overlay: HashMap::default(),
            cache: AssertUnwindSafe::default(),
            equal_files: AssertUnwindSafe(EqualFiles::new()),
            outdated: AssertUnwindSafe::default(),
        }
    }

    pub(crate) fn files(&self) -> Files<'_> {
        Files { workspace: self, reader: None }
    }

    /// Sets the option of the run that has this type, before anything is checked.
    pub(crate) fn set_option<T: Any + Send + Sync>(&mut self, option: T) {
        self.options.retain(|other| !other.is::<T>());
        self.options.push(Arc::new(option));
    }

    /// Returns the key that identifies a file: its absolute path, without symlinks to directories.
    pub(crate) fn key(&self, path: &Path) -> PathBuf {
        let path = self.finder.absolute(path);
        self.files().real_path(parent(&path)).join(path.file_name().unwrap_or_default())
    }

    /// Reserves memory for this number of requests.
    pub(crate) fn reserve(&mut self, files: usize) {
        self.requested.reserve(files);
    }

    /// Records how the file at `path` was requested, or that it no longer is.
    pub(crate) fn set_request(&mut self, path: &SharedPath, request: Option<Request>) {
        if let Some(request) = request {
            self.requested.insert(path.clone(), request);
        } else if self.requested.swap_remove(path.as_os_str()).is_some_and(|old| old.is_named)
            && self.documents.get(path).is_none()
        {
            self.restore(path);
        }
        self.outdate::<Requested>(Path::new(""));
    }

    /// Makes the file at `path` exist or not, whatever is on the disk.
    pub(crate) fn set_exists(&mut self, path: &Path, exists: bool) {
        let mut kind = exists.then_some(EntryKind::File);
        for (entry, directory) in path.ancestors().zip(path.ancestors().skip(1)) {
            let entries = self.overlay.entry(directory.to_owned()).or_default();
            if entries.insert(entry.to_owned(), kind) == Some(kind) {
                break;
            }
            self.outdate_entry(entry);
            kind = Some(EntryKind::Directory);
        }
    }

    /// Lets the disk decide again whether the file at `path` exists.
    fn restore(&mut self, path: &Path) {
        if self.overlay.get_mut(parent(path)).and_then(|entries| entries.remove(path)).is_some() {
            self.outdate_entry(path);
        }
    }

    /// Discards the values that say whether `path` exists.
    fn outdate_entry(&mut self, path: &Path) {
        self.outdate::<Listing>(parent(path));
        self.outdate::<AllEntries>(parent(path));
        self.outdate::<Resolved>(path);
    }

    /// Sets the text of the file at `path`; `None` restores the file on the disk.
    pub(crate) fn set_text(&mut self, path: &Path, text: Option<&str>) {
        if text.is_some() && self.documents.get(path).as_deref() == text {
            return;
        }
        self.documents.set(path, text);
        self.outdate::<Text>(path);
        self.outdate::<Size>(path);
        if text.is_some() {
            self.set_exists(path, true);
        } else if !self.files().is_named(path) {
            self.restore(path);
        }
        if self.schemas.has_loaded(path) {
            self.outdate_all();
        }
    }

    /// Records that the files or directories at `paths` were changed, created or removed.
    pub(crate) fn changed_on_disk(&mut self, paths: &[PathBuf]) {
        let changed: foldhash::HashSet<&Path> = paths.iter().map(PathBuf::as_path).collect();
        let above: foldhash::HashSet<&Path> = paths.iter().flat_map(|p| p.ancestors()).collect();
        let nodes = self.cache.filter(|node| {
            let is_status =
                node.is::<Resolved>() || node.is::<RepositoryRoot>() || node.is::<Size>();
            let is_listing = node.is::<Listing>() || node.is::<AllEntries>();
            (is_status || is_listing || node.is::<Text>())
                && (above.contains(node.path())
                    || node.path().ancestors().any(|path| changed.contains(path)))
        });
        self.outdated.extend(nodes);
    }

    /// Discards everything, after a change of a configuration or a schema.
    pub(crate) fn outdate_all(&mut self) {
        self.schemas.reload();
        self.outdated.0 = self.cache.filter(|_| true);
    }

    /// Discards a value, after a change of the option that it is computed from.
    pub(crate) fn outdate<T: Derived>(&mut self, path: &Path) {
        let node = self.cache.find::<T>(path);
        self.outdated.extend(node);
    }
}

/// Access to the files of a workspace. All paths are absolute.
#[derive(Clone, Copy)]
pub(crate) struct Files<'a> {
    workspace: &'a Workspace,
    /// The value that is being computed.
    reader: Option<&'a Arc<Node>>,
}

impl<'a> Files<'a> {
    pub(crate) fn storage(self) -> Storage {
        self.workspace.storage
    }

    pub(crate) fn schemas(self) -> &'a Schemas {
        &self.workspace.schemas
    }

    /// Returns the option of the run that has this type.
    pub(crate) fn option<T: Any>(self) -> Option<&'a T> {
        self.workspace.options.iter().find_map(|option| option.downcast_ref())
    }

    /// Like [`Self::shown`], with `.` for the current directory.
    pub(crate) fn shown_directory<'p>(self, path: &'p Path) -> &'p Path
    where
        'a: 'p,
    {
        Some(self.shown(path))
            .filter(|shown| !shown.as_os_str().is_empty())
            .unwrap_or(Path::new("."))
    }

    /// Returns [`Self::shown_directory`] as a text, for a file or a directory.
    pub(crate) fn shown_name(self, path: &Path) -> String {
        self.shown_directory(path).display().to_string()
    }

    /// Returns the configuration of the file at `path`.
    pub(crate) fn config(self, path: &Path) -> Arc<LoadedConfig> {
        self.workspace.finder.loaded(parent(path))
    }

    /// Returns the configuration of the files in `directory`.
    pub(crate) fn config_in(self, directory: &Path) -> Arc<LoadedConfig> {
        self.workspace.finder.loaded(directory)
    }

    /// Checks whether the configuration excludes the file or directory at `path`.
    pub(crate) fn is_excluded(self, path: &Path) -> bool {
        self.workspace.finder.excludes(path)
    }

    /// Returns the absolute path of a file that is [shown](Self::shown) as `path`.
    pub(crate) fn absolute(self, path: &Path) -> PathBuf {
        self.workspace.finder.absolute(path)
    }

    /// Returns `path` as it is shown.
    pub(crate) fn shown<'p>(self, path: &'p Path) -> &'p Path
    where
        'a: 'p,
    {
        let request = self.workspace.requested.get(path.as_os_str());
        request.map_or_else(|| self.workspace.finder.relative(path), |request| &request.shown)
    }

    pub(crate) fn requested(self) -> Arc<Requested> {
        self.get(Path::new(""))
    }

    /// Checks whether a file is requested. This is not recorded as an input, so it may only decide when
    /// work is done, and not what the result is.
    pub(crate) fn is_requested(self, path: &Path) -> bool {
        self.workspace.requested.contains_key(path.as_os_str())
    }

    /// Checks whether this is the first check, which frees what is done. Like [`Self::is_requested`], it
    /// may not decide a result.
    pub(crate) fn frees_units(self) -> bool {
        self.workspace.frees_units
    }

    fn is_named(self, path: &Path) -> bool {
        self.workspace.requested.get(path.as_os_str()).is_some_and(|request| request.is_named)
    }

    /// Returns the directory that was given by name and in which the file at `path` was found.
    pub(crate) fn named_directory(self, path: &Path) -> Option<&'a Path> {
        // The result changes with the requests.
        self.requested();
        self.workspace.requested.get(path.as_os_str()).filter(|request| !request.is_named)?;
        let around = self.workspace.named_directories.iter().filter(|at| path.starts_with(at));
        around.map(PathBuf::as_path).max_by_key(|directory| directory.as_os_str().len())
    }
}

/// Returns the directory that contains `path`.
pub(crate) fn parent(path: &Path) -> &Path {
    split_plain(path).map(|(directory, _)| directory).or_else(|| path.parent()).unwrap_or(path)
}
