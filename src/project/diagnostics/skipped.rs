//! What a report needs to know about skipped files.

use crate::lint::Level;
use crate::lint::settings::FileLintSettings;
use crate::messages::skipped_file;
use crate::project::file::SkippedFile;
use crate::project::{FullDiagnostics, Project};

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
