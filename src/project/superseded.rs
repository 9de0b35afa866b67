//! Keeps suppressions and baselines working for a mistake that has two possible places, such as a wrong value
//! and its variable. It is reported at one of them, and the report at the other is *superseded*.

use super::Project;
use super::checked::CheckedFile;
use super::file::File;
use crate::db::parent;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::terraform::declared::users_of;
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
    /// Checks whether a report of `file` is superseded by one in a declared file of values that is not a part of
    /// the run. Such a file can be anywhere, so a check of the module alone would miss the mistake.
    pub(super) fn is_superseded_outside_of_run(
        &self,
        diagnostic: &Diagnostic,
        file: &File,
    ) -> bool {
        if !diagnostic.is_superseded() {
            return false;
        }

        let files = self.workspace.files();
        let related = diagnostic
            .related
            .iter()
            .filter_map(|place| Some(self.key(&place.file.as_ref()?.path)));
        let mut outside = related.filter(|path| {
            self.position(path).is_none() && users_of(path, files).contains(parent(&file.key))
        });
        outside.any(|path| {
            // A suppression or an entry of the baseline for that file still counts.
            let checked = files.get::<CheckedFile>(&path);
            let mut reports = checked.from_unit.clone();
            reports.retain(|found| found.related.iter().any(|place| place.span == diagnostic.span));

            let there = Superseded { path, checked, reports };
            !there.is_suppressed() && !self.baselines.has(there)
        })
    }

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
