//! Requested files that are neither checked nor formatted.

use super::ProjectFile;
use crate::db::Workspace;
use crate::diagnostic::omission::SkipCause;
use crate::lint::settings::FileLintSettings;
use crate::lint::{Directives, Level};
use crate::messages::skipped_file;
use crate::project::discovery::RunScope;
use std::path::PathBuf;

/// The reason for skipping a file, and the level at which that is reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FileSkip {
    pub(crate) cause: SkipCause,
    /// The level of `skipped-file`; [`Level::Allow`] if it is not reported.
    pub(crate) level: Level,
}

/// A file that is skipped.
#[derive(Debug)]
pub(crate) struct SkippedFile {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    pub(crate) skip: FileSkip,
}

impl FileSkip {
    /// Returns how a file is skipped for `cause`. `directives` are the suppressions in it.
    ///
    /// Returns `None` if the file has to be checked anyway. That is the case if the cause is only guessed
    /// from the syntax, and the user has named the file.
    pub(crate) fn for_cause(
        file: &ProjectFile,
        cause: SkipCause,
        directives: &Directives,
        scope: &RunScope,
        workspace: &Workspace,
    ) -> Option<Self> {
        if cause.is_guess() && file.entry.named && !scope.is_list_of_changes() {
            return None;
        }

        let settings = FileLintSettings::of(&file.key, &file.entry.config, workspace.files());
        let (remaining, _) = directives.suppress(vec![skipped_file::skipped(cause)], |_| false);
        let is_suppressed = remaining.is_empty();

        let is_reported = settings.reported.has(skipped_file::NAME) && !is_suppressed;
        let level = if !is_reported {
            Level::Allow
        } else if cause.is_likely_mistake() {
            settings.levels.of_mistake_in(skipped_file::NAME)
        } else {
            settings.levels.level(skipped_file::NAME)
        };
        Some(Self { cause, level })
    }
}
