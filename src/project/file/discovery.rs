//! Adds the results of a search to the files of a project.

use super::list::FileList;
use super::{CheckState, FilePurpose, FileSkip};
use crate::config::ConfigError;
use crate::db::Workspace;
use crate::diagnostic::Level;
use crate::diagnostic::omission::SkipCause;
use crate::languages::terraform::environments::declared::{all_tables, missing_file_errors};
use crate::lint::Directives;
use crate::project::discovery::discover::{Discovered, FileEntry};
use crate::project::discovery::scope::RunScope;
use crate::project::discovery::unrelated::{
    is_lookalike, is_shell_settings, is_unrelated, why_unrelated,
};
use crate::source::file_types::UNIT_FILE;
use std::path::{Path, PathBuf};

/// Changes the list of the files of a project.
pub(crate) struct FileDiscovery<'p> {
    pub(crate) scope: &'p mut RunScope,
    pub(crate) workspace: &'p mut Workspace,
    pub(crate) files: &'p mut FileList,
}

impl FileDiscovery<'_> {
    /// Replaces the files of the project with the files that its paths refer to.
    pub(crate) fn search_paths(&mut self) {
        self.scope.prepare(self.workspace);

        let Discovered { mut files, mut problems, duplicates, hidden, skip_reasons } =
            self.scope.discover(&self.scope.paths, self.workspace);

        // Opening a file in an editor doesn't override `exclude` the way naming it on the command line does.
        // `Project::open_file` decides whether to add it.
        if self.workspace.is_in_editor() {
            files.retain(|entry| !entry.named);
        }
        if self.scope.changed.is_some() {
            problems.retain(|problem| !problem.is_expected_in_change());
        }

        // The files of an earlier search are discarded.
        self.files.take(self.workspace);
        self.add_discovered(files);
        for entry in duplicates {
            let is_skipped = entry.named
                && (is_unrelated(&entry, self.scope, self.workspace)
                    || is_shell_settings(&entry, self.workspace)
                    || is_lookalike(&entry, self.scope, self.workspace));
            if !is_skipped && !entry.has_invalid_config(self.workspace) {
                self.add(entry, FilePurpose::Link);
            }
        }

        self.files.problems = problems;
        self.files.root_problems = Vec::new();
        self.files.hidden_paths = hidden;
        self.files.skip_reasons = skip_reasons;
    }

    /// Adds a file, unless it is already part of the project.
    pub(crate) fn add(&mut self, entry: FileEntry, purpose: FilePurpose) {
        self.files.add(&self.key_for(&entry.path, purpose), entry, purpose, self.workspace);
    }

    /// Returns the key of a file. A Terragrunt unit in a linked directory is checked again at the link, so it keeps
    /// that path unless it may be written.
    fn key_for(&self, path: &Path, purpose: FilePurpose) -> PathBuf {
        let key = self.workspace.key(path);
        if !matches!(purpose, FilePurpose::Link | FilePurpose::Affected(_))
            || !key.ends_with(UNIT_FILE)
        {
            return key;
        }

        let path = self.workspace.finder.absolute(path);
        if path != key && self.workspace.files().aliases(&key).contains(&path) { path } else { key }
    }

    /// Adds a file as if it was given by name.
    pub(crate) fn add_named(&mut self, path: PathBuf) {
        self.add(FileEntry::by_name(path, self.workspace), FilePurpose::Requested);
    }

    /// Adds a file as if a search had found it.
    pub(crate) fn add_found(&mut self, path: PathBuf, purpose: FilePurpose) {
        self.add(FileEntry { named: false, ..FileEntry::by_name(path, self.workspace) }, purpose);
    }

    /// Adds the results of a search, except for files whose configuration has errors.
    fn add_discovered(&mut self, entries: Vec<FileEntry>) {
        self.files.reserve(entries.len());
        self.workspace.reserve(entries.len());

        let has_config_errors = !config_errors(self.scope, self.workspace).is_empty();
        let roots = &self.scope.searched_directories;
        let roots_have_no_symlinks =
            roots.iter().all(|root| self.workspace.finder.absolute(&root.given) == root.real);
        let writable_roots: Vec<PathBuf> =
            roots.iter().filter_map(|root| root.given.canonicalize().ok()).collect();

        for entry in entries {
            if has_config_errors && entry.has_invalid_config(self.workspace) {
                continue;
            }

            if entry.named {
                self.add_argument(entry);
            } else if let Some(target) = &entry.target {
                // A symlink that leads out of all searched directories is checked, but not written.
                let is_writable = writable_roots.iter().any(|root| target.starts_with(root));
                self.add(
                    entry,
                    if is_writable { FilePurpose::Requested } else { FilePurpose::ReadOnly },
                );
            } else if roots_have_no_symlinks {
                // There is no symlink to resolve, so the absolute path is the key.
                let key = self.workspace.finder.absolute(&entry.path);
                self.files.add(&key, entry, FilePurpose::Requested, self.workspace);
            } else {
                self.add(entry, FilePurpose::Requested);
            }
        }
    }

    /// Adds a file that is itself one of the given paths. It is skipped if it has nothing to do with HCL.
    fn add_argument(&mut self, entry: FileEntry) {
        let is_shell_settings = is_shell_settings(&entry, self.workspace);
        if is_shell_settings && !self.scope.is_list_of_changes() {
            self.add(entry, FilePurpose::Requested);
            self.skip_last(SkipCause::ShellSettings);
            return;
        }

        if !is_unrelated(&entry, self.scope, self.workspace) {
            let is_lookalike =
                is_shell_settings || is_lookalike(&entry, self.scope, self.workspace);
            self.add(entry, FilePurpose::Requested);

            // It's only listed as not checked, because a full run wouldn't warn about it either.
            if is_lookalike && let Some(index) = self.files.unchecked.pop() {
                let skip = FileSkip { cause: SkipCause::Lookalike, level: Level::Allow };
                self.files[index].state = CheckState::Skipped(skip, None);
            }
            return;
        }

        // In a list of changes, unrelated files are expected, so they are left out silently.
        if !self.scope.is_list_of_changes() {
            let cause = why_unrelated(&entry);
            self.add(entry, FilePurpose::Requested);
            self.skip_last(cause);
        }
    }

    /// Skips the file that was added last, which is not checked yet.
    pub(crate) fn skip_last(&mut self, cause: SkipCause) {
        let Some(index) = self.files.unchecked.pop() else { return };
        let file = &mut self.files[index];

        let directives = Directives::default();
        let skip = FileSkip::for_cause(file, cause, &directives, self.scope, self.workspace);
        if let Some(skip) = skip {
            file.state = CheckState::Skipped(skip, None);
        }
    }
}

/// Returns the errors in all configurations that were read, and an error for each missing variable file that they name.
pub(crate) fn config_errors(scope: &RunScope, workspace: &Workspace) -> Vec<ConfigError> {
    // A walk never enters an excluded directory. Its configuration is only read to judge a symlink or a hook's path.
    let is_relevant = |directory: &Path| {
        !workspace.finder.excludes(directory) || scope.overrides_exclusion(directory, workspace)
    };

    let mut configs = workspace.finder.loaded_configs();
    configs.retain(|config| is_relevant(&config.directory));

    let mut errors = workspace.finder.errors_where(is_relevant);
    for (table, directory) in all_tables(&configs) {
        errors.extend(missing_file_errors(table, directory, workspace.files()));
    }
    errors
}
