//! What a report needs to know about skipped files.

use super::FixTexts;
use crate::diagnostic::{Diagnostic, Level};
use crate::messages::skipped_file;
use crate::project::file::{CheckState, SkippedFile};
use crate::project::{FileDiagnostics, Project};

impl Project {
    /// Returns the files that the last check has skipped.
    pub(crate) fn skipped_files(&self) -> impl Iterator<Item = SkippedFile> {
        self.files.iter().filter(|file| file.is_checked_as_a_whole()).filter_map(|file| {
            let CheckState::Skipped(mut skip, _) = file.state else { return None };

            // The skip is not reported if a baseline hides its `skipped-file` diagnostic.
            let results = self.reported_diagnostics(file, FixTexts::WithoutSecrets);
            if !results.is_some_and(|results| results.diagnostics.iter().any(is_skip)) {
                skip.level = Level::Allow;
            }
            Some(SkippedFile { path: file.entry.path.clone(), skip })
        })
    }

    /// Returns the diagnostics of the last check, without those that say that a file is skipped.
    pub(crate) fn diagnostics_of_checked_files(&self) -> Vec<FileDiagnostics<'_>> {
        let mut files: Vec<_> = self.reported().collect();
        files.retain_mut(|file| {
            let is_skipped = file.diagnostics.extract_if(.., |found| is_skip(found)).count() > 0;
            !is_skipped || !file.diagnostics.is_empty()
        });
        files
    }
}

fn is_skip((_, diagnostic): &(Level, Diagnostic)) -> bool {
    diagnostic.lint == skipped_file::NAME
}
