//! One round of fixes: those that do not conflict, applied to the current texts.

use super::bisection::{Batch, FixId};
use super::{FixSelection, FixSource, format_fixed};
use crate::diagnostic::edit::{Edit, Safety, apply};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::redact::SecretSource;
use crate::lint::fix::{Candidate, choose};
use crate::lint::is_of_error_lint;
use crate::project::file::File;
use crate::project::secrets::carried_secrets;
use crate::project::{Problem, Project, Text};
use crate::span::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// The fixes of a round in one file.
pub(super) struct PendingFile {
    /// The index of the file.
    pub(super) file: usize,
    /// The path of its unit, or of the file itself.
    pub(super) unit: PathBuf,
    pub(super) before: Text,
    pub(super) after: String,
    /// The secrets of `before`, at their places in `after`.
    pub(super) carried: Vec<Span>,
    /// The number of fixes. One in several files counts in each.
    pub(super) count: usize,
    pub(super) has_unsafe_fix: bool,
    /// The fixes of the diagnostics in this file.
    pub(super) tried: Batch,
    /// The units with a diagnostic whose fix changes this file and others.
    pub(super) origins: BTreeSet<PathBuf>,
}

/// A diagnostic with the index of its file.
type Selected = (usize, FullDiagnostic);

type Chosen<'d> = Candidate<'d, &'d Selected>;

/// Returns the files in which fixes can be applied, with their new texts. With a `trial`, only its fixes are applied.
pub(super) fn next_round(
    project: &Project,
    selection: FixSelection<'_>,
    trial: Option<&Batch>,
) -> Vec<PendingFile> {
    let round = Round { project, selection };
    let selected = round.select(trial);

    // Errors are fixed in rounds of their own. Otherwise, one that is gone would make up for one that the fix
    // of working code has caused.
    let for_errors = round.apply(selected.iter().filter(|(_, found)| is_of_error_lint(found)));
    if for_errors.is_empty() { round.apply(selected.iter()) } else { for_errors }
}

struct Round<'a> {
    project: &'a Project,
    selection: FixSelection<'a>,
}

impl Round<'_> {
    /// Returns the diagnostics whose fixes are to be applied.
    fn select(&self, trial: Option<&Batch>) -> Vec<Selected> {
        let project = self.project;
        let indexes: BTreeSet<usize> = match (trial, self.selection.file) {
            (Some(trial), _) => trial.iter().map(|(_, at)| *at).collect(),
            (None, Some(only)) => [only].into(),
            (None, None) => (0..project.files.len()).collect(),
        };

        let by_file = project.map(&Vec::from_iter(indexes), |&at| {
            let file = &project.files[at];
            let Ok(Some(found)) = Problem::catch(&file.key, || file.diagnostics(project)) else {
                return Vec::new();
            };

            let is_on_trial = |diagnostic: &FullDiagnostic| {
                trial.is_none_or(|trial| trial.contains(&(FixId::of(diagnostic, found.text), at)))
            };
            let all = found.diagnostics.into_iter().map(|(_, diagnostic)| (at, diagnostic));
            all.filter(|(_, diagnostic)| {
                self.selection.includes(diagnostic, found.text, self.project.workspace.files())
                    && is_on_trial(diagnostic)
            })
            .collect()
        });
        by_file.into_iter().flatten().collect()
    }

    fn apply<'d>(&self, selected: impl Iterator<Item = &'d Selected>) -> Vec<PendingFile> {
        let chosen = choose(selected.filter_map(|selected| self.candidate(selected)).collect());

        let mut by_file: BTreeMap<usize, Vec<&Chosen<'_>>> = BTreeMap::new();
        for fix in &chosen {
            for part in &fix.parts {
                by_file.entry(part.file).or_default().push(fix);
            }
        }

        let pending = self.project.map(&Vec::from_iter(by_file), |(at, fixes)| {
            // After a panic, a file stays as it is and its diagnostics are reported. A part of a fix cannot be left out.
            if fixes.iter().any(|fix| fix.parts.len() > 1) {
                return self.fix_file(*at, fixes);
            }
            Problem::catch(&self.project.files[*at].key, || self.fix_file(*at, fixes)).ok()?
        });
        pending.into_iter().flatten().collect()
    }

    fn candidate<'d>(&self, selected: &'d Selected) -> Option<Chosen<'d>> {
        let (at, diagnostic) = selected;
        let fix = diagnostic.fix.as_ref()?;

        let mut candidate = Candidate::new(selected, diagnostic.lint, fix.safety).with_part(
            *at,
            self.project.files[*at].text()?,
            &fix.edits,
        );
        for other in diagnostic.other_edits() {
            candidate = candidate.with_part(
                self.project.position(&other.file.path)?,
                &other.file.text,
                &other.edits,
            );
        }
        Some(candidate)
    }

    /// Applies the parts that `fixes` have in the file with the index `at`. Returns `None` if nothing changes.
    fn fix_file(&self, at: usize, fixes: &[&Chosen<'_>]) -> Option<PendingFile> {
        let file = &self.project.files[at];
        let text = file.text()?;
        let parts: Vec<&[Edit]> = fixes
            .iter()
            .flat_map(|fix| &fix.parts)
            .filter(|part| part.file == at)
            .map(|part| part.edits)
            .collect();

        // Without the original text, the result is always formatted.
        let original =
            if self.selection.source == FixSource::LegacySyntax { None } else { Some(text) };
        let after = format_fixed(file, original, apply(text, &parts.concat())?);
        if after == text {
            return None;
        }

        let before = Text { text: text.to_owned(), sensitive: self.project.secrets(file) };
        let carried =
            carried_secrets(SecretSource { text, secrets: &before.sensitive }, &parts, &after);

        let mut tried = Batch::new();
        let mut origins = BTreeSet::new();
        for fix in fixes {
            let (origin, diagnostic) = fix.source;
            let reported_in: &File = &self.project.files[*origin];
            if fix.parts[0].file == at {
                tried.insert((FixId::of(diagnostic, reported_in.text()?), *origin));
            }
            if !diagnostic.other_edits().is_empty() {
                origins.insert(reported_in.unit_or_self().to_owned());
            }
        }

        let has_unsafe_fix = fixes.iter().any(|fix| fix.safety == Safety::Unsafe);
        let unit = file.unit_or_self().to_owned();
        Some(PendingFile {
            file: at,
            unit,
            before,
            after,
            carried,
            count: fixes.len(),
            has_unsafe_fix,
            tried,
            origins,
        })
    }
}
