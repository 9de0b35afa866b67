//! What a report needs to know about skipped files.

use crate::messages::skipped_file;
use crate::project::{FullDiagnostics, Project};

impl Project {
    /// Returns the diagnostics of the last check, without the skipped files.
    pub(crate) fn diagnostics_of_checked_files(&self) -> Vec<FullDiagnostics<'_>> {
        self.full_diagnostics().filter(|file| !is_skipped(file)).collect()
    }
}

fn is_skipped(file: &FullDiagnostics<'_>) -> bool {
    file.diagnostics.iter().any(|(_, diagnostic)| diagnostic.lint == skipped_file::NAME)
}
