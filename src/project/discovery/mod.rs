//! Decides which files are part of a project.
//!
//! The [`RunScope`] is what a run was asked to cover. [`discover`] searches it, and [`super::file`] keeps the results.

pub(crate) mod discover;
mod duplicates;
pub(crate) mod error;
mod go_vendor;
pub(crate) mod hidden;
mod ignore_files;
mod left_out;
pub(super) mod scope;
mod search;
mod symlinks;
#[cfg(test)]
mod tests;
pub(super) mod unrelated;
mod visited_directory;
pub(super) mod walk;

pub(super) use left_out::PathFilter;
pub(crate) use left_out::UncheckedReason;
pub(super) use scope::RunScope;
pub(super) use unrelated::{has_other_format, is_unrelated};

use crate::db::Workspace;
use crate::source::file_types::FileType;
use discover::FileEntry;
use std::path::PathBuf;

impl FileEntry {
    /// Creates the entry of the file at `path`, as if it was given by name.
    pub(super) fn by_name(path: PathBuf, workspace: &Workspace) -> Self {
        let file_type = FileType::of(&path);
        let config = workspace.finder.for_file(&path);
        Self { path, file_type, config, argument: 0, named: true, target: None, is_shared: false }
    }

    pub(super) fn has_invalid_config(&self, workspace: &Workspace) -> bool {
        workspace.finder.for_file(&self.path).is_invalid
    }
}

/// The name of the baseline, which is in the root of a repository.
pub(crate) const BASELINE_FILE: &str = "rf-baseline.jsonl";
