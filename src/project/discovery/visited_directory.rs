//! The settings that apply to the entries of one directory during a search.

use super::hidden::{HiddenPath, find_hidden_path};
use super::walk::SearchRoot;
use crate::config::{Config, ConfigFinder};
use crate::db::parent;
use crate::source::path::strip_directory;
use memchr::memchr;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The directory of the last entry. Entries of one directory are usually consecutive.
pub(super) struct VisitedDirectory {
    path: PathBuf,
    /// Its path [for the globs](Config::for_globs) of the configuration.
    pub(super) glob_path: PathBuf,
    pub(super) config: Arc<Config>,
    /// The hidden directory that it is in, unless `include` names that directory.
    pub(super) skipped_as: Option<HiddenPath>,
}

impl VisitedDirectory {
    /// Finds the configuration for the directory of the entry at `path`, which is below `root`.
    pub(super) fn around(path: &Path, root: &SearchRoot, finder: &ConfigFinder) -> Self {
        let directory = parent(path);
        let relative = strip_directory(directory, &root.path).unwrap_or(Path::new(""));
        let absolute = root.absolute.join(relative);

        let config = finder.for_directory(&absolute);
        let glob_path = config.for_globs(&absolute).to_owned();
        let skipped_as = find_hidden_path(relative, root, finder);
        Self { path: directory.to_owned(), glob_path, config, skipped_as }
    }

    /// Checks whether this is the directory of the entry at `path`.
    ///
    /// Compares bytes, because comparing the components of paths would dominate the time of a
    /// search.
    pub(super) fn is_parent_of(&self, path: &Path) -> bool {
        let directory = self.path.as_os_str().as_encoded_bytes();
        let relative = path.as_os_str().as_encoded_bytes().strip_prefix(directory);
        let Some([b'/', name @ ..]) = relative else { return false };
        !name.is_empty() && memchr(b'/', name).is_none()
    }

    /// Checks whether the configuration excludes the entry with this name.
    pub(super) fn excludes(&self, name: &OsStr) -> bool {
        !self.config.settings.exclude.is_empty()
            && self.config.excludes_entry(&self.glob_path.join(name))
    }

    /// Checks whether the configuration includes the file with this name.
    pub(super) fn includes(&self, name: &OsStr) -> bool {
        self.config.takes(&self.glob_path.join(name))
    }
}
