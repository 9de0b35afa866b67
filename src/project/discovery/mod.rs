//! Decides which files are part of a project.
//!
//! The [`Scope`] is what a run was asked to cover. [`discover`] searches it, and a [`Discovery`] puts the results into
//! the [`FileList`].

pub(super) mod affected;
pub mod discover;
mod duplicates;
pub mod error;
mod file_list;
mod ignore_files;
pub(super) mod scope;
mod unrelated;
pub(super) mod walk;

pub(super) use file_list::FileList;
pub(super) use scope::Scope;
pub(super) use unrelated::is_unrelated;

use super::file::{Purpose, State};
use super::open::config_errors;
use super::skipped::Skip;
use crate::db::Workspace;
use crate::diagnostic::omission::SkipCause;
use crate::languages::FileType;
use crate::lint::Directives;
use discover::{Discovered, FileEntry};
use std::path::PathBuf;

/// Changes the list of the files of a project.
pub(super) struct Discovery<'p> {
    pub(super) scope: &'p mut Scope,
    pub(super) workspace: &'p mut Workspace,
    pub(super) files: &'p mut FileList,
}

impl Discovery<'_> {
    /// Replaces the files of the project with those that its paths refer to.
    pub(super) fn search_paths(&mut self) {
        self.scope.prepare(self.workspace);
        let (Discovered { files, mut problems, .. }, links) =
            self.scope.discover(&self.scope.paths, self.workspace);
        if self.scope.changed.is_some() {
            problems.retain(|problem| !problem.is_expected_in_change());
        }

        self.files.take(self.workspace);
        self.add_discovered(files);
        for entry in links {
            if !entry.has_invalid_config(self.workspace) {
                self.add(entry, Purpose::Link);
            }
        }

        self.files.problems = problems;
        self.files.root_problems = Vec::new();
    }

    /// Adds a file, unless it is already part of the project.
    pub(super) fn add(&mut self, entry: FileEntry, purpose: Purpose) {
        self.files.add(&self.workspace.key(&entry.path), entry, purpose, self.workspace);
    }

    /// Adds a file as if it was given by name.
    pub(super) fn add_named(&mut self, path: PathBuf) {
        self.add(FileEntry::by_name(path, self.workspace), Purpose::Requested);
    }

    /// Adds a file as if a search had found it.
    pub(super) fn add_found(&mut self, path: PathBuf, purpose: Purpose) {
        self.add(FileEntry { named: false, ..FileEntry::by_name(path, self.workspace) }, purpose);
    }

    /// Adds the results of a search, except for files whose configuration has errors.
    fn add_discovered(&mut self, entries: Vec<FileEntry>) {
        self.files.reserve(entries.len());
        self.workspace.reserve(entries.len());

        let has_config_errors = !config_errors(self.workspace).is_empty();
        let roots = self.scope.searched.iter();
        let roots_have_no_symlinks =
            roots.clone().all(|root| self.workspace.finder.absolute(&root.given) == root.real);
        let writable_roots: Vec<_> =
            roots.filter_map(|root| root.given.canonicalize().ok()).collect();

        for entry in entries {
            if (has_config_errors && entry.has_invalid_config(self.workspace))
                || unrelated::is_foreign_json(&entry, self.scope, self.workspace)
            {
                continue;
            }

            match &entry.target {
                // In a list of changes, unrelated files are expected, so they are left out silently.
                _ if entry.named && is_unrelated(&entry, self.scope, self.workspace) => {
                    if !self.scope.is_list_of_changes() {
                        self.add(entry, Purpose::Requested);
                        self.skip_last_as_unrelated();
                    }
                }
                _ if entry.named => self.add(entry, Purpose::Requested),
                // A symlink that leads out of all searched directories is checked, but not written.
                Some(target) if !writable_roots.iter().any(|root| target.starts_with(root)) => {
                    self.add(entry, Purpose::ReadOnly);
                }
                // There is no symlink to resolve, so the absolute path is the key.
                None if roots_have_no_symlinks => {
                    let key = self.workspace.finder.absolute(&entry.path);
                    self.files.add(&key, entry, Purpose::Requested, self.workspace);
                }
                _ => self.add(entry, Purpose::Requested),
            }
        }
    }

    /// Skips the file that was added last, which is not checked yet.
    pub(super) fn skip_last_as_unrelated(&mut self) {
        let Some(at) = self.files.unchecked.pop() else { return };
        if let Some(skip) = Skip::of(
            &self.files[at],
            SkipCause::Unrelated,
            &Directives::default(),
            self.scope,
            self.workspace,
        ) {
            self.files[at].state = State::Skipped(skip);
        }
    }
}

impl FileEntry {
    /// Creates the entry of the file at `path`, as if it was given by name.
    pub(super) fn by_name(path: PathBuf, workspace: &Workspace) -> Self {
        let (file_type, config) = (FileType::of(&path), workspace.finder.for_file(&path));
        Self { path, file_type, config, argument: 0, named: true, target: None, is_shared: false }
    }

    pub(super) fn has_invalid_config(&self, workspace: &Workspace) -> bool {
        workspace.finder.loaded_for_file(&self.path).is_invalid
    }
}
