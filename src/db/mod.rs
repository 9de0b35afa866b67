//! What the checks of units can read. A unit is a set of files that are checked together, such as a
//! Rootform source root or a Terraform module.
//!
//! All reads go through [`Files`], which computes each [`Derived`] value once and records what it
//! has read. A change therefore discards exactly the results that depend on it, and a result does
//! not depend on the files that were requested.
//!
//! For example, the [`ParsedFile`] of `main.tf` reads the [`FileText`] of `main.tf`, and the module reads the
//! `ParsedFile`. A new text for `main.tf` discards these three values, and keeps the `ParsedFile` of `outputs.tf`.

mod all_entries;
mod cache;
mod changes;
mod confidential;
mod cycles;
mod disk;
mod equal_files;
mod git_config;
mod ignored;
mod listing;
mod options;
mod parallel;
mod parsed;
mod repository;
mod requests;
mod submodules;
mod symlinks;
#[cfg(test)]
mod tests;
mod tree;
mod version_files;
mod watch;

pub(crate) use all_entries::AllEntries;
pub(crate) use cache::{Derived, GLOBAL_KEY};
pub(crate) use disk::{FileText, SMALL_FILE};
pub(crate) use ignored::IGNORE_FILES;
pub(crate) use ignored::IgnoreSettings;
pub(crate) use listing::{EntryKind, Listing, ListingEntry};
pub(crate) use parallel::STACK_SIZE;
pub(crate) use parsed::ParsedFile;
pub(crate) use requests::RequestedFile;
pub(crate) use tree::RepositoryTree;
pub(crate) use version_files::{VersionFiles, VersionRequest};
pub(crate) use watch::FileStamps;

use crate::config::{Config, ConfigFinder};
use crate::schema::find::Schemas;
use crate::source::Documents;
use crate::source::path::{SharedPath, relative_path, split_plain};
use crate::text::PathText;
use cache::{CacheNode, ComputedValues};
use foldhash::{HashMap, HashSet};
use indexmap::IndexMap;
use options::WorkspaceOptions;
use requests::GivenPaths;
use std::collections::BTreeMap;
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
    /// The files whose texts in `documents` come from an editor or a caller, and not from a fix.
    pub(crate) users_texts: HashSet<PathBuf>,
    pub(crate) finder: ConfigFinder,
    pub(crate) schemas: Schemas,
    pub(crate) storage: Storage,
    pub(crate) given_paths: GivenPaths,
    /// The requested files in the order of their requests, which is nearly sorted.
    requested: IndexMap<SharedPath, RequestedFile, foldhash::fast::RandomState>,
    /// Entries that replace those on the disk, by directory. `None` hides an entry.
    overlay: HashMap<PathBuf, BTreeMap<PathBuf, Option<EntryKind>>>,
    options: WorkspaceOptions,

    pub(crate) tuning: WorkspaceTuning,
    /// The state of everything that was read, if changes on the disk have to be detected.
    pub(crate) stamps: Option<FileStamps>,
    computed: ComputedValues,
}

/// The settings that trade time for memory. They never change a result.
pub(crate) struct WorkspaceTuning {
    /// Whether [`Files::release`] frees anything.
    pub(crate) frees_units: bool,
    /// Whether that also holds after the first check, and for the units whose texts were replaced.
    pub(crate) always_frees_units: bool,
    /// Whether values record their readers. A run that changes nothing does not need that.
    pub(crate) records_readers: bool,
    /// The number of threads; 0 uses all cores.
    pub(crate) threads: usize,
}

impl Default for WorkspaceTuning {
    fn default() -> Self {
        Self { frees_units: false, always_frees_units: false, records_readers: true, threads: 0 }
    }
}

impl Workspace {
    pub(crate) fn new(documents: Arc<Documents>, finder: ConfigFinder, schemas: Schemas) -> Self {
        Self {
            documents,
            users_texts: HashSet::default(),
            finder,
            schemas,
            storage: Storage::Disk,
            given_paths: GivenPaths::default(),
            requested: IndexMap::default(),
            overlay: HashMap::default(),
            options: WorkspaceOptions::default(),
            tuning: WorkspaceTuning::default(),
            stamps: None,
            computed: ComputedValues::new(),
        }
    }

    pub(crate) fn files(&self) -> Files<'_> {
        Files { workspace: self, reader: None }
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
///
/// Only [`Self::get`], and the methods that call it, record a read. The methods in this file record nothing: when a
/// configuration or a schema changes, the project has to discard the affected values itself.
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

    /// Returns the configuration of the file at `path`.
    pub(crate) fn config(self, path: &Path) -> Arc<Config> {
        self.workspace.finder.for_directory(parent(path))
    }

    /// Returns the configuration of the files in `directory`.
    pub(crate) fn config_in(self, directory: &Path) -> Arc<Config> {
        self.workspace.finder.for_directory(directory)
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
        match self.untracked_request(path) {
            Some(request) => &request.shown,
            None => self.workspace.finder.relative(path),
        }
    }

    /// Like [`Self::shown`], with `.` for the current directory.
    pub(crate) fn shown_directory<'p>(self, path: &'p Path) -> &'p Path
    where
        'a: 'p,
    {
        let shown = self.shown(path);
        if shown.is_empty() { Path::new(".") } else { shown }
    }

    /// Like [`Self::shown_directory`], but leads from a subdirectory to the rest of its repository with `..`.
    pub(crate) fn shown_with_dots(self, path: &Path) -> PathBuf {
        let shown = self.shown_directory(path);
        let relative = shown.is_absolute().then(|| self.path_from_current_directory(path));
        relative.flatten().unwrap_or_else(|| shown.to_owned())
    }

    /// Returns the way from the current directory to `path`, if both are in the same repository.
    pub(crate) fn path_from_current_directory(self, path: &Path) -> Option<PathBuf> {
        let current = self.absolute(Path::new("."));
        current.starts_with(self.repository(parent(path))).then(|| relative_path(&current, path))
    }

    /// Returns [`Self::shown_directory`] as a text, for a file or a directory.
    pub(crate) fn shown_name(self, path: &Path) -> String {
        self.shown_directory(path).with_slashes()
    }

    /// Checks whether each unit is freed after its use, as in the first check. The answer may only
    /// decide when work is done, and not what the result is.
    pub(crate) fn frees_units(self) -> bool {
        self.workspace.tuning.frees_units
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
#[inline]
pub(crate) fn parent(path: &Path) -> &Path {
    match split_plain(path) {
        Some((directory, _)) => directory,
        None => path.parent().unwrap_or(path),
    }
}
