//! Opening the folder of an editor, and keeping it up to date with the files that its results depend on.

use crate::config::{ConfigChoice, ConfigFinder, FILE_NAME};
use crate::db::{FileStamps, RepositoryTree, parent};
use crate::project::open::directory_of;
use crate::project::{Overrides, Project};
use std::path::{Path, PathBuf};

impl Project {
    /// Opens a folder or a single file of an editor. Files whose configuration has errors are left out;
    /// see [`Project::config_errors`].
    pub(crate) fn open_folder(path: &Path, overrides: Overrides) -> Self {
        let mut project = Self::empty(&[path.to_owned()], overrides);
        project.workspace.given_paths.boundaries = vec![directory_of(path.to_owned())];
        project.workspace.stamps = Some(FileStamps::default());
        project.discovery().search_paths();
        project.watch_inputs();
        project.read_baselines();
        project
    }

    /// Makes the workspace watch the searched directories and all configuration files, so that new files and
    /// changed configurations are detected from now on.
    pub(super) fn watch_inputs(&self) {
        let files = self.workspace.files();

        // Reading the tree of a directory is enough to have it watched.
        for directory in &self.scope.searched_directories {
            files.get::<RepositoryTree>(&directory.real);
        }

        let folders = &self.workspace.given_paths.boundaries;
        for directory in folders.iter().flat_map(|folder| folder.ancestors()) {
            files.watch(&directory.join(FILE_NAME));
        }
        if let ConfigChoice::File(path) = &self.scope.options.config {
            files.watch(path);
        }
        for config in self.workspace.finder.loaded_configs() {
            for path in &config.inputs {
                files.watch(path);
            }
        }
    }

    /// Checks whether a configuration extends the file at the absolute `path`, or takes lints from it.
    pub(crate) fn is_configured_by(&self, path: &Path) -> bool {
        let configs = self.workspace.finder.loaded_configs();
        configs.iter().flat_map(|config| &config.inputs).any(|input| input == path)
    }

    /// Checks whether a change of the file or directory at `path` can change a result.
    pub(crate) fn may_depend_on(&self, path: &Path) -> bool {
        self.workspace.is_watched(path)
            || self.workspace.is_watched(&self.workspace.key(path))
            || self.workspace.schemas.may_depend_on(path)
    }

    /// Checks whether a result depends on the listing of the directory that has the entry at `path`.
    pub(crate) fn depends_on_listing(&self, path: &Path) -> bool {
        self.workspace.is_watched_directory(parent(path))
            || self.workspace.is_watched_directory(parent(&self.workspace.key(path)))
    }

    /// Returns the files and directories of a folder that have changed on the disk since the last call.
    pub(crate) fn poll_disk(&self) -> Vec<PathBuf> {
        // Checks load schemas without the workspace, so schemas are only added to the watched files here.
        let files = self.workspace.files();
        for schema in self.workspace.schemas.loaded_paths() {
            files.watch(&schema);
        }
        self.workspace.poll()
    }

    /// Takes up the changes to these paths. Leaves out the files whose configuration has errors.
    pub(crate) fn refresh(&mut self, changed: &[PathBuf]) {
        self.forget_changed_files(changed);
        self.search_again();

        if self.workspace.is_in_editor() {
            self.watch_inputs();
            self.read_baselines();
        }
    }

    /// Discards all that was read from the files at `changed`, and all configurations.
    fn forget_changed_files(&mut self, changed: &[PathBuf]) {
        let keys: Vec<PathBuf> = changed.iter().map(|path| self.workspace.key(path)).collect();
        self.workspace.renew_stamps(&keys);

        // This asks the old finder, which knows what the configurations have read. It has a path as the
        // configuration names it, so both spellings are tried.
        if changed.iter().chain(&keys).any(|path| self.affects_all_results(path)) {
            self.workspace.outdate_all();
        }

        self.workspace.finder = self.new_finder();
        self.workspace.changed_on_disk(&keys);
    }

    /// Checks whether the file at `path` is a configuration or a schema, or is read for one. The cache does not
    /// record which results depend on such files.
    fn affects_all_results(&self, path: &Path) -> bool {
        path.ends_with(FILE_NAME)
            || self.scope.options.config == ConfigChoice::File(path.to_owned())
            || self.is_configured_by(path)
            || self.workspace.schemas.may_depend_on(path)
    }

    /// Replaces the files of the project with those that a new search finds.
    fn search_again(&mut self) {
        drop(self.files.take(&mut self.workspace));

        // The search reads from the workspace, so outdated values are dropped before it. Adding the files
        // that it finds changes the workspace again.
        self.mark_outdated_files();
        self.discovery().search_paths();
        self.mark_outdated_files();
    }

    /// Creates a finder that has not read any configuration yet.
    fn new_finder(&self) -> ConfigFinder {
        self.scope.options.finder(&self.workspace.documents)
    }
}
