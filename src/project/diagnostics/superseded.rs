//! Keeps suppressions and baselines working for a mistake that has two possible places, such as a wrong value
//! and its variable. It is reported at one place, and the diagnostic at the other place is *superseded*.
//!
//! ```hcl
//! # prod.tfvars
//! port = "http" # reported
//!
//! # variables.tf
//! variable "port" { type = number } # superseded
//! ```

use crate::diagnostic::full::{DiagnosticPrecedence, FullDiagnostic};
use crate::project::Project;
use crate::project::check::results::CheckedFile;
use crate::project::file::ProjectFile;
use crate::span::Span;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The other place of a mistake, with the diagnostics there. Its file need not be a part of the run.
pub(crate) struct OtherPlace {
    pub(super) path: PathBuf,
    pub(super) checked: Arc<CheckedFile>,
    pub(super) diagnostics: Vec<FullDiagnostic>,
}

impl OtherPlace {
    /// Selects among the diagnostics that the file at `path` has from its unit.
    fn new(
        path: PathBuf,
        project: &Project,
        is_at_place: impl Fn(&&FullDiagnostic) -> bool,
    ) -> Self {
        let checked = project.workspace.files().get::<CheckedFile>(&path);
        let diagnostics = checked.from_unit.iter().filter(is_at_place).cloned().collect();
        Self { path, checked, diagnostics }
    }

    /// Checks whether a comment suppresses any of the diagnostics.
    pub(crate) fn is_suppressed(&self) -> bool {
        let directives = &self.checked.file_check.directives;
        let (unsuppressed, _) = directives.suppress(self.diagnostics.clone(), |_| false);
        unsuppressed.len() < self.diagnostics.len()
    }
}

/// Returns the diagnostics that a `diagnostic` of `file` supersedes.
pub(crate) fn superseded_place(
    diagnostic: &FullDiagnostic,
    file: &ProjectFile,
    project: &Project,
) -> Option<OtherPlace> {
    let DiagnosticPrecedence::Supersedes(location) = diagnostic.precedence() else { return None };

    let path = match &location.file {
        Some(other_file) => project.workspace.key(&other_file.path),
        None => file.key.to_path_buf(),
    };
    Some(OtherPlace::new(path, project, |other| {
        other.is_superseded() && other.span == location.span
    }))
}

/// Shows the superseded diagnostics whose better place is in a variable file outside of the run. The run would
/// be silent about these mistakes otherwise.
pub(crate) fn restore_outside_of_run(diagnostics: &mut [FullDiagnostic], project: &Project) {
    for diagnostic in diagnostics {
        if let DiagnosticPrecedence::Superseded { by: better_places } = diagnostic.precedence()
            && better_places.iter().any(|(path, span)| is_missed_by_run(path, *span, project))
        {
            diagnostic.set_precedence(DiagnosticPrecedence::Only);
        }
    }
}

/// Checks whether a mistake at `span` is only left out because the file at `path` is not in the run.
fn is_missed_by_run(path: &Path, span: Span, project: &Project) -> bool {
    if project.position(path).is_some() {
        return false;
    }

    // A suppression or an entry of the baseline for that file still counts.
    let place =
        OtherPlace::new(path.to_owned(), project, |diagnostic| span.covers(diagnostic.span));
    !place.is_suppressed() && !project.baselines.has_entry_for(place)
}
