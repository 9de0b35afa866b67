//! What the user has asked for.
//!
//! `rf lint modules main.tf` *names* the directory `modules` and the file `main.tf`. The *requested* files are `main.tf`
//! and the files that are found in `modules`.

use super::{Derived, Files};
use crate::source::path::SharedPath;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// What follows from the paths that a project was opened with. All paths are absolute.
#[derive(Default)]
pub(crate) struct GivenPaths {
    /// Directories that take the place of the repository if there is none. The first directory that
    /// contains a file applies.
    pub(crate) boundaries: Vec<PathBuf>,
    /// The directories that were given by name, or the current directory if no path was given.
    pub(crate) named_directories: Vec<PathBuf>,
    /// The excluded paths that the user has named, so that their values are not secret.
    pub(crate) named_exclusions: Vec<PathBuf>,
    /// Whether the paths are those of a change, whose run has to fail whenever it breaks a run on the repository.
    pub(crate) is_change: bool,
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

// These reads are recorded: a value that uses them is discarded when the requests change.
impl<'a> Files<'a> {
    /// Returns the paths of all requested files.
    pub(crate) fn requested(self) -> Arc<RequestedPaths> {
        self.get_global()
    }

    /// Returns the innermost directory that was given by name and in which the file at `path` was found.
    pub(crate) fn named_directory(self, path: &Path) -> Option<&'a Path> {
        self.depend_on_requests();

        if self.untracked_request(path)?.is_named {
            return None;
        }

        let directories = &self.workspace.given_paths.named_directories;
        directories
            .iter()
            .map(PathBuf::as_path)
            .filter(|directory| path.starts_with(directory))
            .max_by_key(|directory| directory.as_os_str().len())
    }

    /// Checks whether the run was given the paths of a change, as with `--affected`.
    pub(crate) fn is_run_for_change(self) -> bool {
        self.depend_on_requests();
        self.workspace.given_paths.is_change
    }

    /// Makes the value that is being computed a reader of the requests.
    fn depend_on_requests(self) {
        self.get_global::<RequestedPaths>();
    }
}

// These reads are not recorded: a value that uses them stays when the requests change.
impl<'a> Files<'a> {
    /// Checks whether a file is requested. This is not recorded as an input, so it may only decide when
    /// work is done, and not what the result is.
    pub(crate) fn is_requested(self, path: &Path) -> bool {
        self.workspace.requested.contains_key(path.as_os_str())
    }

    /// Checks whether a file was given by name.
    pub(super) fn is_named(self, path: &Path) -> bool {
        self.untracked_request(path).is_some_and(|request| request.is_named)
    }

    pub(super) fn untracked_request(self, path: &Path) -> Option<&'a RequestedFile> {
        self.workspace.requested.get(path.as_os_str())
    }
}
