//! What the checks of units can read. A unit is a set of files that are checked together, such as a
//! Rootform source root or a Terraform module.
//!
//! All reads go through [`Files`], which computes each [`Derived`] value once and records what it
//! has read. A change therefore discards exactly the results that depend on it, and a result does
//! not depend on the files that were requested.

mod all_entries;
mod cache;
mod changes;
mod disk;
mod equal_files;
mod git_config;
mod ignored;
mod listing;
mod parallel;
mod parsed;
mod repository;
mod submodules;
#[cfg(test)]
mod tests;
mod tree;
mod watch;

pub(crate) use all_entries::AllEntries;
pub(crate) use cache::{Derived, lock};
pub(crate) use disk::{FileText, SMALL_FILE};
pub(crate) use ignored::IGNORE_FILES;
pub(crate) use listing::{EntryKind, Listing, ListingEntry};
pub(crate) use parallel::STACK_SIZE;
pub(crate) use parsed::ParsedFile;
pub(crate) use tree::RepositoryTree;
pub(crate) use watch::FileStamps;

use crate::config::{ConfigFinder, LoadedConfig};
use crate::path::{SharedPath, split_plain};
use crate::schema::find::Schemas;
use crate::source::Documents;
use cache::{CacheNode, ValueCache};
use equal_files::EqualFiles;
use foldhash::HashMap;
use indexmap::IndexMap;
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
    /// The texts that replace files on the disk.
    pub(crate) documents: Arc<Documents>,
    pub(crate) finder: ConfigFinder,
    pub(crate) schemas: Schemas,
    pub(crate) storage: Storage,
    /// Directories that take the place of the repository if there is none. The first directory that
    /// contains a file applies.
    pub(crate) boundaries: Vec<PathBuf>,
    /// The directories that were given by name.
    pub(crate) named_directories: Vec<PathBuf>,
    /// The excluded paths that the user has named, so that their values are not secret.
    pub(crate) named_exclusions: Vec<PathBuf>,
    /// The state of everything that was read, if changes on the disk have to be detected.
    pub(crate) stamps: Option<FileStamps>,
    /// Whether [`Files::release`] frees anything.
    pub(crate) frees_units: bool,
    /// Whether values record their readers. A run that changes nothing does not need that.
    pub(crate) records_readers: bool,
    /// The number of threads; 0 uses all cores.
    pub(crate) threads: usize,
    /// Options of the run, at most one of each type.
    options: AssertUnwindSafe<Vec<Arc<dyn Any + Send + Sync>>>,
    /// The requested files in the order of their requests, which is nearly sorted.
    requested: IndexMap<SharedPath, RequestedFile, foldhash::fast::RandomState>,
    /// Entries that replace those on the disk, by directory. `None` hides an entry.
    overlay: HashMap<PathBuf, BTreeMap<PathBuf, Option<EntryKind>>>,
    cache: AssertUnwindSafe<ValueCache>,
    equal_files: AssertUnwindSafe<EqualFiles>,
    /// The nodes whose inputs have changed since the last call of [`Self::apply_changes`].
    outdated: AssertUnwindSafe<Vec<Arc<CacheNode>>>,
}

/// How a file was requested.
pub(crate) struct RequestedFile {
    /// The path, as it is shown.
    pub(crate) shown: PathBuf,
    /// Whether it was given by name and not found in a directory.
    pub(crate) is_named: bool,
}

/// The sorted paths of the requested files.
pub(crate) struct RequestedPaths(pub(crate) Vec<SharedPath>);

impl Derived for RequestedPaths {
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

    /// Reserves memory for further requests.
    pub(crate) fn reserve(&mut self, request_count: usize) {
        self.requested.reserve(request_count);
    }
}

/// Access to the files of a workspace. All paths are absolute.
#[derive(Clone, Copy)]
pub(crate) struct Files<'a> {
    workspace: &'a Workspace,
    /// The node whose value is being computed. It is recorded as a reader of each value that it gets.
    reader: Option<&'a Arc<CacheNode>>,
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
        let shown = self.shown(path);
        if shown.as_os_str().is_empty() { Path::new(".") } else { shown }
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
        match self.request(path) {
            Some(request) => &request.shown,
            None => self.workspace.finder.relative(path),
        }
    }

    /// Returns the paths of all requested files.
    pub(crate) fn requested(self) -> Arc<RequestedPaths> {
        // There is only one such value, so it has no path.
        self.get(Path::new(""))
    }

    fn request(self, path: &Path) -> Option<&'a RequestedFile> {
        self.workspace.requested.get(path.as_os_str())
    }

    /// Checks whether a file is requested. This is not recorded as an input, so it may only decide when
    /// work is done, and not what the result is.
    pub(crate) fn is_requested(self, path: &Path) -> bool {
        self.workspace.requested.contains_key(path.as_os_str())
    }

    /// Checks whether this is the first check, which frees each unit when it is done. Like
    /// [`Self::is_requested`], it may not decide a result.
    pub(crate) fn frees_units(self) -> bool {
        self.workspace.frees_units
    }

    /// Checks whether a file was given by name.
    fn is_named(self, path: &Path) -> bool {
        self.request(path).is_some_and(|request| request.is_named)
    }

    /// Returns the innermost directory that was given by name and in which the file at `path` was found.
    pub(crate) fn named_directory(self, path: &Path) -> Option<&'a Path> {
        // Reading the requests records that the result changes with them.
        self.requested();

        if self.request(path)?.is_named {
            return None;
        }

        self.workspace
            .named_directories
            .iter()
            .map(PathBuf::as_path)
            .filter(|directory| path.starts_with(directory))
            .max_by_key(|directory| directory.as_os_str().len())
    }

    /// Returns the entries of `directory` that replace those on the disk. `None` hides an entry.
    fn overlay_entries(
        self,
        directory: &Path,
    ) -> impl Iterator<Item = (&'a PathBuf, &'a Option<EntryKind>)> {
        self.workspace.overlay.get(directory).into_iter().flatten()
    }
}

/// Returns the directory that contains `path`, or `path` itself if it has no parent.
pub(crate) fn parent(path: &Path) -> &Path {
    match split_plain(path) {
        Some((directory, _)) => directory,
        None => path.parent().unwrap_or(path),
    }
}
