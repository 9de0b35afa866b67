//! Decides which paths are left out, unless the user names them.
//!
//! `--force-exclude`, standard input, the editor, and `--show-settings` all ask [`PathFilter::why_left_out`]. A walk
//! only asks about symlinks: it makes the same tests itself, one directory at a time.

use super::discover::selected_type_with;
use super::go_vendor::is_skipped_vendor_directory;
use crate::config::ConfigFinder;
use crate::db::parent;
use crate::diagnostic::omission::SkipCause;
use crate::source::file_types::{FileType, has_unrelated_name, is_template, needs_content};
use crate::source::path::strip_directory;
use crate::source::tool_directories::DirectoryTrait;
use std::path::{Path, PathBuf};
use thiserror::Error;

/// Reason why a run on a directory does not check one of its files.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Error)]
pub(crate) enum UncheckedReason {
    #[error("`exclude` matches it or one of its directories")]
    Excluded,
    #[error("it is in a directory that a tool manages")]
    ManagedByTool,
    #[error("it is in the `vendor` directory of a Go module; `include` can add that directory")]
    Vendored,
    #[error("it is hidden, or in a hidden directory")]
    Hidden,
    #[error("it has the name of a template")]
    Template,
    #[error("`.gitignore` or another ignore file matches it; `--no-ignore` includes it")]
    Ignored,
    #[error("it is in a linked Git worktree; pass that directory to check it")]
    Worktree,
    #[error("`languages` does not list its language")]
    DisabledLanguage,
    #[error("no language has files with this name; `include` can add it")]
    UnknownName,
    #[error("it has another format, so only a glob that ends in its name or extension adds it")]
    OtherFormat,
    #[error("it belongs to another program: it has no Rootform block and is not in a source root")]
    ForeignJson,
    /// The search finds the file, but the check skips it.
    #[error("it {0}")]
    Skipped(SkipCause),
}

/// The rules that leave out a path.
#[derive(Clone, Copy)]
pub(crate) struct PathFilter<'a> {
    finder: &'a ConfigFinder,
    /// The absolute directory that the user works in. For the paths below it, it's irrelevant if a tool manages it.
    start: &'a Path,
}

impl<'a> PathFilter<'a> {
    pub(crate) const fn new(finder: &'a ConfigFinder, start: &'a Path) -> Self {
        Self { finder, start }
    }

    /// Creates the filter of a command that runs in the current directory.
    pub(crate) fn here(finder: &'a ConfigFinder) -> Self {
        Self::new(finder, finder.current_directory())
    }

    /// Returns why the file or directory at the absolute `path` is left out. Writing through a symlink would change its
    /// target, so the target counts too.
    ///
    /// Hidden files, ignored files, and linked worktrees aren't left out: only a walk skips them.
    pub(crate) fn why_left_out(self, path: &Path) -> Option<UncheckedReason> {
        self.why_left_out_as(path).or_else(|| self.why_target_is_left_out(&symlink_target(path)?))
    }

    /// Returns why the `target` of a symlink is left out. The name of the link must not make a template pass for HCL.
    pub(super) fn why_target_is_left_out(self, target: &Path) -> Option<UncheckedReason> {
        let has_other_format = || {
            let config = self.finder.for_file(target);
            FileType::of(target) == FileType::HCL
                && has_unrelated_name(target)
                && !config.takes_by_name(config.for_globs(target))
                && !target.is_dir()
        };
        self.why_left_out_as(target)
            .or_else(|| has_other_format().then_some(UncheckedReason::OtherFormat))
    }

    /// Like [`Self::why_left_out`], for just this path to the file.
    pub(super) fn why_left_out_as(self, path: &Path) -> Option<UncheckedReason> {
        let relative = strip_directory(path, self.start).unwrap_or(path);
        let mut directories = path.ancestors().take(relative.components().count());

        if self.finder.excludes(path) {
            Some(UncheckedReason::Excluded)
        } else if DirectoryTrait::Managed.covers(relative) {
            Some(UncheckedReason::ManagedByTool)
        } else if directories.any(|directory| is_skipped_vendor_directory(directory, self.finder)) {
            Some(UncheckedReason::Vendored)
        } else {
            self.why_type_is_left_out(path).filter(|_| !path.is_dir())
        }
    }

    /// Returns why a file that is named like HCL isn't a source, unless the configuration includes it explicitly.
    fn why_type_is_left_out(self, path: &Path) -> Option<UncheckedReason> {
        if is_template(path) {
            return Some(UncheckedReason::Template);
        }

        let has_known_name = FileType::recognize(path).is_some();
        if !has_known_name && !needs_content(path) {
            return None;
        }

        let config = self.finder.for_file(path);
        let read = || Some(self.finder.documents().read_up_to(path, config.max_size()).ok()?.text);
        if selected_type_with(path, &config, read).is_some() || config.takes(config.for_globs(path))
        {
            return None;
        }

        // A `*.job` file only has a language if it contains a job.
        if has_known_name || FileType::HCL.with_text(read) != FileType::HCL {
            Some(UncheckedReason::DisabledLanguage)
        } else {
            Some(UncheckedReason::UnknownName)
        }
    }
}

/// Returns the path of a file without symlinks, if it has any. The file itself need not exist yet.
fn symlink_target(path: &Path) -> Option<PathBuf> {
    // On Windows, `canonicalize` respells every path, which would load each configuration a second time.
    if !path.ancestors().any(Path::is_symlink) {
        return None;
    }

    let in_real_directory = || Some(parent(path).canonicalize().ok()?.join(path.file_name()?));
    path.canonicalize().ok().or_else(in_real_directory)
}
