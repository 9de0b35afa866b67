//! Keeps suppressions and baselines working for a mistake that has two possible places, such as a wrong value
//! and its variable. It is reported at one of them, and the report at the other is *superseded*.

use crate::diagnostic::full::{FullDiagnostic, Precedence};
use crate::project::Project;
use crate::project::check::results::CheckedFile;
use crate::project::file::File;
use crate::span::Span;
use std::path::PathBuf;
use std::sync::Arc;

/// The reports of a mistake at its other place.
pub(crate) struct OtherReports {
    pub(super) path: PathBuf,
    pub(super) checked: Arc<CheckedFile>,
    pub(super) reports: Vec<FullDiagnostic>,
}

impl OtherReports {
    /// Returns the reports of the unit of a file that `is_wanted` accepts. The file need not be a part of the run.
    fn new(path: PathBuf, project: &Project, is_wanted: impl Fn(&&FullDiagnostic) -> bool) -> Self {
        let checked = project.workspace.files().get::<CheckedFile>(&path);
        let reports = checked.from_unit.iter().filter(is_wanted).cloned().collect();
        Self { path, checked, reports }
    }

    pub(crate) fn is_suppressed(&self) -> bool {
        let (kept, _) = self.checked.linted.directives.suppress(self.reports.clone(), |_| false);
        kept.len() < self.reports.len()
    }
}

/// Returns the reports that a diagnostic of `file` supersedes.
pub(crate) fn by(
    diagnostic: &FullDiagnostic,
    file: &File,
    project: &Project,
) -> Option<OtherReports> {
    let Precedence::Supersedes(place) = diagnostic.precedence() else { return None };

    let path = place
        .file
        .as_ref()
        .map_or(file.key.to_path_buf(), |other| project.workspace.key(&other.path));
    Some(OtherReports::new(path, project, |found| {
        found.is_superseded() && found.span == place.span
    }))
}

/// Shows the superseded reports of a file whose better place is in a file of values outside of the run. The run would
/// be silent about these mistakes otherwise.
pub(crate) fn restore_outside_of_run(diagnostics: &mut [FullDiagnostic], project: &Project) {
    for diagnostic in diagnostics {
        let Precedence::Superseded { by } = diagnostic.precedence() else { continue };

        let is_missed = |(path, span): &(PathBuf, Span)| {
            if project.position(path).is_some() {
                return false;
            }
            // A suppression or an entry of the baseline for that file still counts.
            let there = OtherReports::new(path.clone(), project, |found| span.covers(found.span));
            !there.is_suppressed() && !project.baselines.has(there)
        };
        if by.iter().any(is_missed) {
            diagnostic.set_precedence(Precedence::Only);
        }
    }
}
