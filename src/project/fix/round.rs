//! Computes one round of fixes: selects the fixes that do not conflict, and applies them to the current texts.

use super::bisection::{FixBatch, FixInFile};
use super::ineffective::DiagnosticShape;
use super::{FixFormatting, FixSelection, FixSource, format_fixed};
use crate::db::ParsedFile;
use crate::diagnostic::edit::{Edit, FixPurpose, Safety, apply};
use crate::diagnostic::redact::SecretSource;
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::fix::{FixCandidate, choose_compatible};
use crate::lint::{is_error, is_of_error_lint};
use crate::messages::legacy_syntax;
use crate::project::file::FixId;
use crate::project::secrets::carried_secrets;
use crate::project::{Problem, Project, Text};
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::ItemNames;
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
    pub(super) carried_secrets: Vec<Span>,
    /// The lint of each fix. A fix that changes several files is listed in each of them.
    pub(super) fixed_lints: Vec<&'static str>,
    /// Whether a fix may change the meaning of code that the checks could read.
    pub(super) has_unsafe_fix: bool,
    /// Whether its fixes [uncover code](SelectedFix::uncovers_code).
    pub(super) uncovers_code: bool,
    /// The fixes whose first edits are in this file. They are bisected if the file is undone.
    pub(super) batch: FixBatch,
    /// The fixes in `batch` that could leave their diagnostics in place.
    pub(super) shapes: Vec<(FixInFile, DiagnosticShape)>,
    /// The units with a diagnostic whose fix changes this file and other files.
    pub(super) origin_units: BTreeSet<PathBuf>,
    /// The other files with a diagnostic whose fix changes this file, by their paths as they are shown.
    pub(super) origin_files: BTreeSet<PathBuf>,
}

impl PendingFile {
    /// Checks whether a fix with edits in several files may change both files.
    pub(super) fn may_share_fix_with(&self, other: &Self) -> bool {
        !self.origin_units.is_disjoint(&other.origin_units)
    }
}

/// A diagnostic whose fix is selected.
struct SelectedFix {
    /// The index of the file with the diagnostic.
    file: usize,
    id: FixId,
    diagnostic: Diagnostic,
    /// Whether the fix lets the checks read code for the first time. The errors that they then find are not new.
    uncovers_code: bool,
}

/// A selected fix with its edits in each file.
type RoundCandidate<'d> = FixCandidate<'d, &'d SelectedFix>;

/// Returns the files in which fixes can be applied, with their new texts. With a `trial`, only its fixes are applied.
pub(super) fn next_round(
    project: &Project,
    selection: FixSelection<'_>,
    trial: Option<&FixBatch>,
) -> Vec<PendingFile> {
    let builder = RoundBuilder { project, selection, trial };
    let selected = builder.select();

    // Repairs and errors get rounds of their own. Otherwise, the errors that a repair uncovers would be blamed on other
    // fixes, and a fixed error would make up for an error that the fix of working code has caused.
    let kinds: [fn(&&SelectedFix) -> bool; 3] =
        [|fix| fix.uncovers_code, |fix| is_of_error_lint(&fix.diagnostic), |_| true];
    let mut rounds = kinds.into_iter().map(|kind| builder.apply(selected.iter().filter(kind)));
    rounds.find(|round| !round.is_empty()).unwrap_or_default()
}

/// Returns the value of [`SelectedFix::uncovers_code`].
fn uncovers_code(diagnostic: &Diagnostic, semantics: Semantics) -> bool {
    // In Rootform, an error only has a safe fix if it is legacy syntax, or a slip in punctuation like `match = { … }`.
    let is_rootform_slip = semantics == Semantics::Rootform
        && is_error(diagnostic)
        && diagnostic.lint != legacy_syntax::NAME
        && diagnostic.fix.as_ref().is_some_and(|fix| fix.safety == Safety::Safe);
    diagnostic.has_repair() || is_rootform_slip
}

/// The arguments of [`next_round`].
struct RoundBuilder<'a> {
    project: &'a Project,
    selection: FixSelection<'a>,
    trial: Option<&'a FixBatch>,
}

impl RoundBuilder<'_> {
    /// Returns the diagnostics whose fixes are to be applied.
    fn select(&self) -> Vec<SelectedFix> {
        let by_file =
            self.project.map_in_parallel(&self.files_to_fix(), |&index| self.select_in_file(index));
        by_file.into_iter().flatten().collect()
    }

    /// Returns the indexes of the files that can have selected fixes, in order.
    fn files_to_fix(&self) -> Vec<usize> {
        if let Some(trial) = self.trial {
            let indexes: BTreeSet<usize> = trial.iter().map(|fix| fix.file).collect();
            return Vec::from_iter(indexes);
        }

        match self.selection.file {
            Some(index) => vec![index],
            None => (0..self.project.files.len()).collect(),
        }
    }

    fn select_in_file(&self, index: usize) -> Vec<SelectedFix> {
        let file = &self.project.files[index];
        let Ok(Some(results)) = Problem::catch(&file.key, || file.diagnostics(self.project)) else {
            return Vec::new();
        };

        let mut diagnostics = results.diagnostics;
        diagnostics.retain(|(level, diagnostic)| {
            *level != Level::Allow
                && self.selection.includes(diagnostic, self.project.workspace.files())
        });
        if diagnostics.is_empty() {
            return Vec::new();
        }

        let parsed = ParsedFile::new(results.text.into(), file.entry.file_type);
        let mut items = ItemNames::new(parsed.document());

        let mut selected = Vec::new();
        for (_, diagnostic) in diagnostics {
            let fix =
                FixInFile { id: FixId::of(&diagnostic, results.text, &mut items), file: index };
            if self.trial.is_none_or(|trial| trial.contains(&fix)) {
                let uncovers_code = uncovers_code(&diagnostic, file.entry.file_type.semantics());
                selected.push(SelectedFix { file: index, id: fix.id, diagnostic, uncovers_code });
            }
        }
        selected
    }

    /// Applies as many of the `selected` fixes as possible without a conflict.
    fn apply<'d>(&self, selected: impl Iterator<Item = &'d SelectedFix>) -> Vec<PendingFile> {
        // Two files of a unit must not both add the same definition.
        let mut extended_units = BTreeSet::new();
        let selected = selected.filter(|SelectedFix { file, diagnostic, .. }| {
            diagnostic.fix.as_ref().is_none_or(|fix| fix.purpose != FixPurpose::Definition)
                || extended_units.insert(self.project.files[*file].unit_or_self())
        });
        let chosen = choose_compatible(selected.filter_map(|fix| self.candidate(fix)).collect());

        let mut by_file: BTreeMap<usize, Vec<&RoundCandidate<'_>>> = BTreeMap::new();
        for fix in &chosen {
            for part in &fix.parts {
                by_file.entry(part.file).or_default().push(fix);
            }
        }

        let pending = self.project.map_in_parallel(&Vec::from_iter(by_file), |(index, fixes)| {
            self.try_fix_file(*index, fixes)
        });
        pending.into_iter().flatten().collect()
    }

    /// Collects the edits of a fix. Returns `None` if one of its files is not in the project.
    fn candidate<'d>(&self, selected: &'d SelectedFix) -> Option<RoundCandidate<'d>> {
        let SelectedFix { file, diagnostic, .. } = selected;
        let fix = diagnostic.fix.as_ref()?;
        let text = self.project.files[*file].text()?;

        let mut candidate = FixCandidate::new(selected, diagnostic.lint, fix.safety);
        candidate = candidate.with_part(*file, text, &fix.edits);

        // Two edits that each preserve the text of a template might not do so together, for example by changing how much
        // indentation `<<-` strips. The next round checks the second edit against the result of the first.
        if let Some(template) = fix.edited_template {
            candidate.reserve(template);
        }

        for other in &fix.other_files {
            let other_file = self.project.position(&other.file.path)?;
            candidate = candidate.with_part(other_file, &other.file.text, &other.edits);
        }
        Some(candidate)
    }

    /// Like [`Self::fix_file`], but after a panic the file stays as it is and its diagnostics are reported.
    fn try_fix_file(&self, index: usize, fixes: &[&RoundCandidate<'_>]) -> Option<PendingFile> {
        // A part of a fix that changes several files cannot be left out.
        if fixes.iter().any(|fix| fix.parts.len() > 1) {
            return self.fix_file(index, fixes);
        }

        Problem::catch(&self.project.files[index].key, || self.fix_file(index, fixes)).ok()?
    }

    /// Applies the parts that `fixes` have in the file with this `index`. Returns `None` if nothing changes.
    fn fix_file(&self, index: usize, fixes: &[&RoundCandidate<'_>]) -> Option<PendingFile> {
        let file = &self.project.files[index];
        let text = file.text()?;
        let before = Text { text: text.to_owned(), sensitive: self.project.secrets(file) };

        let is_repair = fixes.iter().any(|fix| fix.source.diagnostic.has_repair());
        let (after, carried, fixed_lints) = if is_repair {
            let repair = file.repair(self.project)?;
            let carried = before.sensitive.iter().map(|secret| repair.after(*secret)).collect();
            (repair.text.clone(), carried, vec![fixes[0].lint; repair.count])
        } else {
            let (after, carried) = self.edited_text(index, &before, fixes)?;
            (after, carried, fixes.iter().map(|fix| fix.lint).collect())
        };

        Some(PendingFile {
            file: index,
            unit: file.unit_or_self().to_owned(),
            before,
            after,
            carried_secrets: carried,
            fixed_lints,
            has_unsafe_fix: !is_repair && fixes.iter().any(|fix| fix.safety == Safety::Unsafe),
            uncovers_code: fixes.iter().all(|fix| fix.source.uncovers_code),
            batch: Self::fixes_starting_in(index, fixes),
            shapes: if is_repair { Vec::new() } else { self.shapes_of_fixes(index, fixes) },
            origin_units: self.origin_units(fixes),
            origin_files: fixes
                .iter()
                .filter(|fix| fix.source.file != index)
                .map(|fix| self.project.files[fix.source.file].entry.path.clone())
                .collect(),
        })
    }

    /// Returns the text of the file with this `index` after `fixes`, with the secrets that they carry into it.
    fn edited_text(
        &self,
        index: usize,
        before: &Text,
        fixes: &[&RoundCandidate<'_>],
    ) -> Option<(String, Vec<Span>)> {
        let text = &*before.text;
        let parts: Vec<&[Edit]> = fixes
            .iter()
            .flat_map(|fix| &fix.parts)
            .filter(|part| part.file == index)
            .map(|part| part.edits)
            .collect();

        let formatting = match self.selection.source {
            FixSource::LegacySyntax => FixFormatting::Always,
            _ => FixFormatting::IfFormatted { original: text },
        };
        let formatter = self.project.formatter(&self.project.files[index]);
        let after = format_fixed(formatter, formatting, apply(text, &parts.concat())?);
        if after == text {
            return None;
        }

        let carried =
            carried_secrets(SecretSource { text, secrets: &before.sensitive }, &parts, &after);
        Some((after, carried))
    }

    /// Returns the identities of the `fixes` whose first edits are in the file with this `index`.
    fn fixes_starting_in(index: usize, fixes: &[&RoundCandidate<'_>]) -> FixBatch {
        let starting = fixes.iter().filter(|fix| fix.parts[0].file == index);
        starting.map(|fix| FixInFile { id: fix.source.id.clone(), file: fix.source.file }).collect()
    }

    /// Returns the value of [`PendingFile::shapes`] for the file with this `index`.
    fn shapes_of_fixes(
        &self,
        index: usize,
        fixes: &[&RoundCandidate<'_>],
    ) -> Vec<(FixInFile, DiagnosticShape)> {
        let with_shape = |fix: &&RoundCandidate<'_>| {
            let SelectedFix { file, id, diagnostic, .. } = fix.source;
            let text = self.project.files[*file].text()?;
            let shape = DiagnosticShape::if_code_stays(diagnostic, *file, text)?;
            Some((FixInFile { id: id.clone(), file: *file }, shape))
        };
        fixes.iter().filter(|fix| fix.parts[0].file == index).filter_map(with_shape).collect()
    }

    /// Returns the units with the diagnostics of the `fixes` that change several files.
    fn origin_units(&self, fixes: &[&RoundCandidate<'_>]) -> BTreeSet<PathBuf> {
        fixes
            .iter()
            .map(|fix| fix.source)
            .filter(|fix| !fix.diagnostic.other_edits().is_empty())
            .map(|fix| self.project.files[fix.file].unit_or_self().to_owned())
            .collect()
    }
}
