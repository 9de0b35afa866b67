//! Requested files that are neither checked nor formatted.

use super::discovery::RunScope;
use super::file::ProjectFile;
use super::{FullDiagnostics, Project};
use crate::db::Workspace;
use crate::diagnostic::omission::SkipCause;
use crate::lint::settings::FileLintSettings;
use crate::lint::{Directives, Level};
use crate::messages::skipped_file;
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
    pub(super) fn for_cause(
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

impl Project {
    /// Counts the skipped files that are likely mistakes, unless the user has chosen a level for those.
    pub(crate) fn count_unaddressed_slips(&self) -> usize {
        let is_unaddressed = |skipped: &SkippedFile| {
            self.file_at(&skipped.path).is_some_and(|file| {
                let files = self.workspace.files();
                FileLintSettings::of(&file.key, &file.entry.config, files)
                    .levels
                    .lacks_level_for_mistakes()
            })
        };

        self.skipped_files()
            .filter(|file| file.skip.cause.is_likely_mistake() && file.skip.level == Level::Warn)
            .filter(is_unaddressed)
            .count()
    }

    /// Returns the diagnostics of the last check, without the skipped files.
    pub(crate) fn diagnostics_of_checked_files(&self) -> Vec<FullDiagnostics<'_>> {
        self.full_diagnostics().filter(|file| !is_skipped(file)).collect()
    }
}

fn is_skipped(file: &FullDiagnostics<'_>) -> bool {
    file.diagnostics.iter().any(|(_, diagnostic)| diagnostic.lint == skipped_file::NAME)
}
