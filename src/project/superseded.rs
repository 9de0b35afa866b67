//! Keeps suppressions and baselines working for a mistake that has two possible places, such as a wrong value
//! and its variable. It is reported at one of them, and the report at the other is *superseded*.

use super::Project;
use super::checked::CheckedFile;
use super::file::File;
use crate::diagnostic::{Assumptions, Diagnostic};
use std::path::PathBuf;
use std::sync::Arc;

/// The superseded reports of one mistake.
pub(super) struct Superseded {
    pub(super) path: PathBuf,
    pub(super) checked: Arc<CheckedFile>,
    pub(super) reports: Vec<Diagnostic>,
}

impl Superseded {
    pub(super) fn is_suppressed(&self) -> bool {
        let (kept, _) = self.checked.linted.directives.suppress(self.reports.clone(), |_| false);
        kept.len() < self.reports.len()
    }
}

impl Project {
    /// Returns the reports that a diagnostic of `file` supersedes. Their file need not be a part of the run.
    pub(super) fn superseded_by(&self, diagnostic: &Diagnostic, file: &File) -> Option<Superseded> {
        if !diagnostic.assumptions.meet(Assumptions::SUPERSEDES) {
            return None;
        }

        let place = diagnostic.related.first()?;
        let path =
            place.file.as_ref().map_or(file.key.to_path_buf(), |other| self.key(&other.path));
        let checked = self.workspace.files().get::<CheckedFile>(&path);
        let reports = checked.superseded().filter(|found| found.span == place.span).collect();
        Some(Superseded { path, checked, reports })
    }
}
