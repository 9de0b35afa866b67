//! Keeping a project up to date while an editor has it open: watching the files that its results depend on,
//! and searching its paths again after changes on the disk.

use super::open::directory_of;
use super::{Overrides, Project};
use crate::config::{ConfigChoice, ConfigError, ConfigFinder, FILE_NAME};
use crate::db::{Stamps, Tree, parent};
use std::mem;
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
        project.read_baselines(false);
        project
    }

    /// Makes the workspace watch the searched directories and all configuration files, so that new files and
    /// changed configurations are detected from now on.
    fn watch_inputs(&self) {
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
        self.workspace
            .finder
            .all()
            .iter()
            .any(|config| config.inputs.iter().any(|input| input == path))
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
    pub(crate) fn changed_on_disk(&self) -> Vec<PathBuf> {
        let files = self.workspace.files();
        for schema in self.workspace.schemas.loaded_paths() {
            files.watch(&schema);
        }
        self.workspace.poll()
    }

    /// Finds the files and their configurations again, after changes of the files at `changed`.
    /// Results that cannot have changed are kept.
    ///
    /// If a configuration has errors, they are returned and the project stays as it is.
    pub fn reload(&mut self, changed: &[PathBuf]) -> Result<(), Vec<ConfigError>> {
        // A trial search with a new finder reads all configurations without changing the project.
        let trial_finder = self.new_finder();
        let original_finder = mem::replace(&mut self.workspace.finder, trial_finder);
        self.discover(&self.paths);
        let result = self.check_config();
        self.workspace.finder = original_finder;
        result?;

        self.refresh(changed);
        Ok(())
    }

    fn new_finder(&self) -> ConfigFinder {
        self.options.finder(&self.workspace.documents)
    }

    /// Like [`Project::reload`], but leaves out the files whose configuration has errors.
    pub(crate) fn refresh(&mut self, changed: &[PathBuf]) {
        let has_changed_input = changed.iter().any(|path| self.is_configured_by(path));
        let changed: Vec<PathBuf> = changed.iter().map(|path| self.key(path)).collect();
        self.workspace.renew_stamps(&changed);

        let affects_all = |path: &PathBuf| {
            path.ends_with(FILE_NAME)
                || self.options.overrides.config == ConfigChoice::File(path.clone())
                || self.workspace.schemas.may_depend_on(path)
        };
        if has_changed_input || changed.iter().any(affects_all) {
            self.workspace.outdate_all();
        }

        self.workspace.finder = self.new_finder();
        self.workspace.changed_on_disk(&changed);
        self.take_files();

        // The search reads from the workspace, so outdated values are dropped before it. Adding the files
        // that it finds changes the workspace again.
        self.mark_outdated_files();
        self.search_paths();
        self.mark_outdated_files();

        // Only a project from `open_folder` has stamps, and watches the disk.
        if self.workspace.stamps.is_some() {
            self.watch_inputs();
            self.read_baselines(false);
        }
    }
}
