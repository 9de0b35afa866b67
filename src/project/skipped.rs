//! Requested files that are neither checked nor formatted.

use super::Project;
use super::file::{File, State};
use super::not_hcl::Cause;
use crate::lint::settings::Settings;
use crate::lint::{Directives, Level};
use crate::messages::skipped_file;
use std::path::PathBuf;

/// The reason for skipping a file, and the level at which that is reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Skip {
    pub(crate) cause: Cause,
    /// The level of `skipped-file`; [`Level::Allow`] if it is not reported.
    pub(crate) level: Level,
}

/// A file that is skipped.
#[derive(Debug)]
pub(crate) struct SkippedFile {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    pub(crate) skip: Skip,
}

impl Project {
    /// Returns the requested files that the last check has skipped.
    pub(crate) fn skipped_files(&self) -> impl Iterator<Item = SkippedFile> {
        self.files.iter().filter(|file| file.is_requested()).filter_map(|file| {
            let State::Skipped(mut skip) = file.state else { return None };
            // The skip is not reported if a baseline hides its `skipped-file` diagnostic.
            if self
                .reported_diagnostics(file, super::diagnostics::FixTexts::WithoutSecrets)
                .is_none_or(|found| found.diagnostics.is_empty())
            {
                skip.level = Level::Allow;
            }
            Some(SkippedFile { path: file.entry.path.clone(), skip })
        })
    }

    /// Returns how a file is skipped for `cause`. `directives` are the suppressions in it.
    ///
    /// Returns `None` if the file has to be checked anyway. That is the case if the cause is only guessed
    /// from the syntax, and the user has named the file.
    pub(super) fn skip(&self, file: &File, cause: Cause, directives: &Directives) -> Option<Skip> {
        if cause.is_guess() && file.entry.named && !self.is_list_of_changes() {
            return None;
        }

        let settings = Settings::of(&file.key, &file.entry.config, self.workspace.files());
        let (unsuppressed, _) = directives.suppress(vec![skipped_file::skipped(&cause)], |_| false);
        let is_reported = settings.reported.has(skipped_file::NAME) && !unsuppressed.is_empty();
        let level =
            if is_reported { settings.levels.level(skipped_file::NAME) } else { Level::Allow };
        Some(Skip { cause, level })
    }

    /// Checks whether a program has chosen the paths, such as `git diff` or pre-commit.
    /// `--force-exclude` is taken as a sign of that.
    pub(super) fn is_list_of_changes(&self) -> bool {
        self.changed.is_some() || self.options.overrides.force_exclude
    }
}
