//! Searching the paths of a project again after changes on the disk.

use super::Project;
use crate::config::{ConfigChoice, ConfigError, ConfigFinder, FILE_NAME};
use std::mem;
use std::path::{Path, PathBuf};

impl Project {
    /// Finds the files and their configurations again, after changes of the files at `changed`.
    /// Results that cannot have changed are kept.
    ///
    /// If a configuration has errors, they are returned and the project stays as it is.
    pub fn reload(&mut self, changed: &[PathBuf]) -> Result<(), Vec<ConfigError>> {
        self.check_configurations_on_disk()?;
        self.refresh(changed);
        Ok(())
    }

    /// Like [`Project::reload`], but leaves out the files whose configuration has errors.
    pub(crate) fn refresh(&mut self, changed: &[PathBuf]) {
        self.forget_changed_files(changed);
        self.search_again();

        if self.is_watching() {
            self.watch_inputs();
            self.read_baselines();
        }
    }

    /// Returns the errors that the configurations have now, without applying them to the project.
    fn check_configurations_on_disk(&mut self) -> Result<(), Vec<ConfigError>> {
        // A finder reads each configuration that a search comes across, and keeps its errors. So the search runs
        // with a temporary one, and the files that it finds are not needed.
        let temporary_finder = self.new_finder();
        let finder = mem::replace(&mut self.workspace.finder, temporary_finder);
        self.discover(&self.paths);
        let result = self.check_config();

        self.workspace.finder = finder;
        result
    }

    /// Discards all that was read from the files at `changed`, and all configurations.
    fn forget_changed_files(&mut self, changed: &[PathBuf]) {
        let keys: Vec<PathBuf> = changed.iter().map(|path| self.key(path)).collect();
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
    /// record which results depend on those.
    fn affects_all_results(&self, path: &Path) -> bool {
        path.ends_with(FILE_NAME)
            || self.options.overrides.config == ConfigChoice::File(path.to_owned())
            || self.is_configured_by(path)
            || self.workspace.schemas.may_depend_on(path)
    }

    /// Replaces the files of the project with those that a new search finds.
    fn search_again(&mut self) {
        drop(self.take_files());

        // The search reads from the workspace, so outdated values are dropped before it. Adding the files
        // that it finds changes the workspace again.
        self.mark_outdated_files();
        self.search_paths();
        self.mark_outdated_files();
    }

    /// Creates a finder that has not read any configuration yet.
    fn new_finder(&self) -> ConfigFinder {
        self.options.finder(&self.workspace.documents)
    }
}
