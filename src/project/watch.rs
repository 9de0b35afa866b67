//! Opening the folder of an editor, and watching the files that its results depend on.

use super::open::directory_of;
use super::{Overrides, Project};
use crate::config::{ConfigChoice, FILE_NAME};
use crate::db::{Stamps, Tree, parent};
use std::path::{Path, PathBuf};

impl Project {
    /// Opens a folder or a single file of an editor. Files whose configuration has errors are left out;
    /// see [`Project::config_errors`].
    pub(crate) fn open_folder(path: &Path, overrides: Overrides) -> Self {
        let mut project = Self::empty(&[path.to_owned()], overrides.into());
        project.workspace.boundaries = vec![directory_of(path.to_owned())];
        project.workspace.stamps = Some(Stamps::default());
        project.search_paths();
        project.watch_inputs();
        project.read_baselines();
        project
    }

    /// Checks whether the project is a folder of an editor, which records the state of each file that it reads.
    pub(super) fn is_watching(&self) -> bool {
        self.workspace.stamps.is_some()
    }

    /// Makes the workspace watch the searched directories and all configuration files, so that new files and
    /// changed configurations are detected from now on.
    pub(super) fn watch_inputs(&self) {
        let files = self.workspace.files();
        // Reading the tree of a directory is enough to have it watched.
        for directory in &self.searched {
            files.get::<Tree>(&directory.real);
        }

        for directory in self.workspace.boundaries.iter().flat_map(|folder| folder.ancestors()) {
            files.watch(&directory.join(FILE_NAME));
        }
        if let ConfigChoice::File(path) = &self.options.overrides.config {
            files.watch(path);
        }
        for config in self.workspace.finder.all() {
            for path in &config.inputs {
                files.watch(path);
            }
        }
    }

    /// Checks whether a configuration extends the file at the absolute `path`, or takes lints from it.
    pub(crate) fn is_configured_by(&self, path: &Path) -> bool {
        let configs = self.workspace.finder.all();
        configs.iter().flat_map(|config| &config.inputs).any(|input| input == path)
    }

    /// Checks whether a change of the file or directory at `path` can change a result. A path that is
    /// new or removed also changes the listing of its directory.
    pub(crate) fn may_depend_on(&self, path: &Path, is_new_or_removed: bool) -> bool {
        let is_read = |path: &Path| {
            self.workspace.is_watched(path)
                || (is_new_or_removed && self.workspace.is_watched_directory(parent(path)))
        };
        is_read(path) || is_read(&self.key(path)) || self.workspace.schemas.may_depend_on(path)
    }

    /// Returns the files and directories of a folder that have changed on the disk since the last call.
    pub(crate) fn poll_disk(&self) -> Vec<PathBuf> {
        // Checks load schemas without the workspace, so those are only added to the watched files here.
        let files = self.workspace.files();
        for schema in self.workspace.schemas.loaded_paths() {
            files.watch(&schema);
        }
        self.workspace.poll()
    }
}
