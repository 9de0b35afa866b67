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
//!
//! The same goes for a fact about a whole unit, which is only reported at the first of its places.

use crate::diagnostic::facts::DiagnosticPrecedence;
use crate::diagnostic::{Diagnostic, Location};
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::project::results::checked_file::{CheckedFile, FileCheck};
use crate::span::Span;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The other place of a mistake, with the diagnostics there. Its file need not be a part of the run.
pub(crate) struct OtherPlace {
    pub(super) path: PathBuf,
    pub(super) checked: Arc<CheckedFile>,
    pub(super) diagnostics: Vec<Diagnostic>,
}

impl OtherPlace {
    /// Selects among the diagnostics that the file at `path` has from its unit.
    fn new(path: PathBuf, project: &Project, is_at_place: impl Fn(&&Diagnostic) -> bool) -> Self {
        let checked = project.workspace.files().get::<CheckedFile>(&path);
        let diagnostics = checked.from_unit.iter().filter(is_at_place).cloned().collect();
        Self { path, checked, diagnostics }
    }

    /// Checks whether a comment suppresses any of the diagnostics.
    pub(crate) fn is_suppressed(&self) -> bool {
        let FileCheck { directives, settings, .. } = &*self.checked.file_check;
        let (unsuppressed, _) =
            directives.suppress(self.diagnostics.clone(), &settings.levels, |_| false);
        unsuppressed.len() < self.diagnostics.len()
    }

    /// Checks whether a suppression or an entry of the baseline hides any of the diagnostics.
    fn has_hidden_diagnostic(self, project: &Project) -> bool {
        self.is_suppressed() || project.baselines.has_entry_for(self)
    }
}

/// Returns the places where a suppression or a baseline entry hides a `diagnostic` of `file` too. A fact about a unit can
/// have a place in every file, so only the files that `may_hide` it are checked.
pub(super) fn other_places(
    diagnostic: &Diagnostic,
    file: &ProjectFile,
    project: &Project,
    may_hide: &dyn Fn(&Path) -> bool,
) -> Vec<OtherPlace> {
    if !diagnostic.is_unit_fact() {
        return Vec::from_iter(superseded_place(diagnostic, file, project));
    }
    let Some(unit) = file.checked().and_then(|checked| checked.unit.as_ref()) else {
        return Vec::new();
    };

    let is_other_place = |other: &Diagnostic| {
        *other.precedence() == DiagnosticPrecedence::UnitFact { is_shown: false }
            && other.lint == diagnostic.lint
            && other.message == diagnostic.message
    };
    unit.files_with(is_other_place)
        .filter(|path| may_hide(path))
        .map(|path| OtherPlace::new(path.to_owned(), project, |other| is_other_place(other)))
        .collect()
}

/// Returns the diagnostics that a `diagnostic` of `file` supersedes. Of several places, it prefers one that is not
/// hidden, since the mistake has to be reported for that place.
fn superseded_place(
    diagnostic: &Diagnostic,
    file: &ProjectFile,
    project: &Project,
) -> Option<OtherPlace> {
    let DiagnosticPrecedence::Supersedes(locations) = diagnostic.precedence() else { return None };

    let place_at = |location: &Location| {
        let path = match &location.file {
            Some(other_file) => project.workspace.key(&other_file.path),
            None => file.key.to_path_buf(),
        };
        OtherPlace::new(path, project, |other| other.is_superseded() && other.span == location.span)
    };

    let (last, others) = locations.split_last()?;
    let shown = others.iter().find(|location| !place_at(location).has_hidden_diagnostic(project));
    Some(place_at(shown.unwrap_or(last)))
}

/// Shows the superseded diagnostics whose better place is in a file outside of the run, or belongs to a lint that is
/// off. The run would be silent about these mistakes otherwise.
pub(crate) fn restore_outside_of_run(diagnostics: &mut [Diagnostic], project: &Project) {
    for diagnostic in diagnostics {
        if let DiagnosticPrecedence::Superseded { by: better_places } = diagnostic.precedence()
            && better_places
                .iter()
                .any(|(path, span)| is_missed_by_run(diagnostic.lint, path, *span, project))
        {
            diagnostic.set_precedence(DiagnosticPrecedence::Only);
        }
    }
}

/// Checks whether a mistake at `span`, which supersedes a diagnostic of `lint`, is only left out because the run lacks
/// the file at `path` or the lint that reports it there.
fn is_missed_by_run(lint: &str, path: &Path, span: Span, project: &Project) -> bool {
    // Each of hundreds of units can ask about one diagnostic, which lists them all. So it's only copied if necessary.
    let checked = project.workspace.files().get::<CheckedFile>(path);
    let settings = &checked.file_check.settings;
    let needs_other_lint = |better: &Diagnostic| {
        better.lint != lint && better.span == span && !settings.reports(better.lint)
    };
    if project.position(path).is_some() && !checked.from_unit.iter().any(needs_other_lint) {
        return false;
    }

    // A suppression or an entry of the baseline for that file still counts.
    !OtherPlace::new(path.to_owned(), project, |diagnostic| span.covers(diagnostic.span))
        .has_hidden_diagnostic(project)
}
