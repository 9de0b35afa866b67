//! Fixing the files of a project. Fixes are applied in memory until none remains, and then written.

use super::bisection::{Batch, Bisection, FixId};
use super::file::File;
use super::guard::{ChangedFile, Guard};
use super::linked_fixes::LinkedEdits;
use super::{Problem, Project};
use crate::analysis::CountsErrors;
use crate::config::{BlankLines, Style};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::edit::{Safety, apply};
use crate::fmt::{Formatted, Formatter};
use crate::languages::Form;
use crate::lint::fix::apply_fixes;
use crate::lint::is_of_error_lint;
use crate::messages::legacy_syntax;
use crate::source::text::strip_bom;
use crate::span::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Maximum number of rounds of applying fixes and checking the files again.
const MAX_ROUNDS: usize = 100;

/// Result of fixing a project.
#[derive(Default, Debug)]
pub struct Fixes {
    /// The changed files, in the order of their paths.
    pub changes: Vec<Change>,
    /// Lints whose fixes caused errors and were undone, by file.
    pub undone: BTreeMap<PathBuf, BTreeSet<&'static str>>,
}

/// A changed file.
#[derive(Debug)]
pub struct Change {
    /// The path, as it is shown.
    pub path: PathBuf,
    /// The number of applied fixes.
    pub fixes: usize,
    /// The text before.
    pub before: Text,
    /// The text after.
    pub after: Text,
}

/// A text with the spans of its sensitive values.
#[derive(Clone, Debug)]
pub struct Text {
    /// The text.
    pub text: String,
    /// The spans, in order.
    pub sensitive: Vec<Span>,
}

/// The fixes to apply.
#[derive(Clone, Copy)]
pub(super) struct FixSelection<'a> {
    pub(super) allowed: Safety,
    /// The index of the only file to fix.
    pub(super) file: Option<usize>,
    pub(super) source: FixSource<'a>,
}

/// The diagnostics whose fixes are applied.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FixSource<'a> {
    All,
    Lint(&'a str),
    /// Those of legacy syntax. Changed files are then always formatted, and fixes are kept even if errors
    /// increase: legacy syntax can hide errors, which only appear once it is fixed.
    LegacySyntax,
    /// Those with a migration to the version of a provider that `--provider-version` names.
    Upgrade,
}

impl FixSelection<'_> {
    fn includes(self, diagnostic: &Diagnostic) -> bool {
        let assumes = |assumption| diagnostic.assumptions.meet(assumption);
        let is_selected = match self.source {
            FixSource::All => true,
            FixSource::Lint(lint) => diagnostic.lint == lint,
            FixSource::LegacySyntax => {
                diagnostic.lint == legacy_syntax::NAME || assumes(Assumptions::OLD_SYNTAX)
            }
            FixSource::Upgrade => assumes(Assumptions::UPGRADE) && assumes(Assumptions::MIGRATION),
        };
        is_selected && diagnostic.fix.as_ref().is_some_and(|fix| fix.safety <= self.allowed)
    }
}

/// The numbers of applied fixes, by lint and safety.
pub(super) type FixCounts = BTreeMap<(&'static str, Safety), usize>;

/// The fixes of one round in a file.
struct PendingFix {
    /// The index of the file.
    file: usize,
    /// The path of its unit, or of the file itself.
    unit: PathBuf,
    before: Text,
    after: String,
    counts: FixCounts,
    /// The fixes that were applied, unless they overlap others.
    tried: Batch,
    /// If the fixes change several files, the [origin](LinkedEdits::origin) of these.
    origin: Option<usize>,
}

/// The outcome of trying a round.
struct RoundResult {
    kept: Vec<PendingFix>,
    /// The fixes that were undone, by the unit under which they are bisected.
    failed: BTreeMap<PathBuf, Batch>,
}

/// A file with fixes that were kept.
struct FixedFile {
    /// The text before the first fix.
    original: Text,
    fix_count: usize,
}

impl Project {
    /// Applies fixes in memory until none remains that is allowed.
    ///
    /// After each round, the files are checked again. If a file, its unit or a unit that depends on it has more
    /// errors than before, the fixes that cause them are found and left out.
    pub fn fix(&mut self, allowed: Safety) -> Fixes {
        self.fix_selected(FixSelection { allowed, file: None, source: FixSource::All })
    }

    /// Like [`Project::fix`], for only some fixes.
    pub(super) fn fix_selected(&mut self, selection: FixSelection<'_>) -> Fixes {
        self.enable_error_checks();
        self.check();

        let mut fixed: BTreeMap<usize, FixedFile> = BTreeMap::new();
        let mut undone: BTreeMap<PathBuf, BTreeSet<&'static str>> = BTreeMap::new();
        let mut bisection = Bisection::default();
        let mut rounds = 0;

        loop {
            let trial = bisection.next_round();
            let round = self.compute_next_round(selection, trial.as_ref());
            if trial.is_none() {
                if round.is_empty() || rounds == MAX_ROUNDS {
                    break;
                }
                rounds += 1;
            }

            self.mark_interdependent(&round, fixed.is_empty());
            let RoundResult { kept, failed } = self.try_round(round, selection.source);

            for fix in kept {
                let unfixed = FixedFile { original: fix.before, fix_count: 0 };
                let file = fixed.entry(fix.file).or_insert(unfixed);
                file.fix_count += fix.counts.values().sum::<usize>();
            }

            for (unit, batch) in failed {
                for (id, at) in bisection.fail(&unit, batch) {
                    let file = &mut self.files[at];
                    undone.entry(file.entry.path.clone()).or_default().insert(id.lint);
                    file.rejected_fixes.insert(id);
                }
            }
        }

        let changes =
            fixed.into_iter().filter_map(|(at, fixed)| self.change_of(&self.files[at], fixed));
        Fixes { changes: changes.collect(), undone }
    }

    /// Applies a round, and undoes the fixes that may have caused errors.
    fn try_round(&mut self, mut round: Vec<PendingFix>, source: FixSource<'_>) -> RoundResult {
        let changed: Vec<_> = round.iter().map(|fix| self.changed_file(fix)).collect();
        let guard = Guard::new(&changed, self);
        self.set_texts(round.iter().map(|fix| (fix.file, &*fix.after)));

        let mut failed: BTreeMap<PathBuf, Batch> = BTreeMap::new();
        if source == FixSource::LegacySyntax {
            return RoundResult { kept: round, failed };
        }

        // New errors are most likely due to the fixes in their own unit.
        let mut regressions = guard.regressions(self);
        let undone = self.undo(&mut round, |project, fix| {
            regressions.blame(&fix.unit, &project.changed_file(fix))
        });
        if !undone.is_empty() {
            regressions = guard.regressions(self);
        }

        // Those that are still there come from other units, whose fixes are then searched as one batch.
        let suspects = guard.suspects(&regressions);
        for fix in self.undo(&mut round, |_, fix| suspects.contains(&*fix.unit)) {
            failed.entry(PathBuf::new()).or_default().extend(fix.tried);
        }

        let has_other_cause = !failed.is_empty();
        for fix in
            undone.into_iter().filter(|fix| !(has_other_cause && regressions.has_unit(&fix.unit)))
        {
            failed.entry(fix.unit).or_default().extend(fix.tried);
        }
        RoundResult { kept: round, failed }
    }

    fn changed_file(&self, fix: &PendingFix) -> ChangedFile<'_> {
        let has_unsafe_fix = fix.counts.keys().any(|(_, safety)| *safety == Safety::Unsafe);
        ChangedFile { file: &self.files[fix.file], has_unsafe_fix }
    }

    /// Records the units whose files have to be written together. After the first round, any fix may rely on
    /// earlier fixes in other files.
    fn mark_interdependent(&mut self, round: &[PendingFix], is_first: bool) {
        for fix in round.iter().filter(|fix| !is_first || fix.origin.is_some()) {
            let units = [fix.file, fix.origin.unwrap_or(fix.file)]
                .map(|at| self.files[at].unit().map(Path::to_owned));
            let marked = if units[0] == units[1] {
                &mut self.interdependent
            } else {
                &mut self.linked_units
            };
            marked.extend(units.into_iter().flatten());
        }
    }

    /// Takes the fixes that `has_failed` accepts out of a round, and restores the texts from before them.
    fn undo(
        &mut self,
        round: &mut Vec<PendingFix>,
        has_failed: impl Fn(&Self, &PendingFix) -> bool,
    ) -> Vec<PendingFix> {
        let mut failed: Vec<_> = round.extract_if(.., |fix| has_failed(self, fix)).collect();

        // Fixes in several files fail together.
        let origins: BTreeSet<usize> = failed.iter().filter_map(|fix| fix.origin).collect();
        let units: BTreeSet<_> = origins.iter().map(|at| self.files[*at].unit()).collect();
        failed.extend(round.extract_if(.., |fix| {
            fix.origin.is_some_and(|at| units.contains(&self.files[at].unit()))
        }));

        self.set_texts(failed.iter().map(|fix| (fix.file, &*fix.before.text)));
        failed
    }

    /// Returns the change from the original text of a file to its current one, if they differ.
    fn change_of(&self, file: &File, fixed: FixedFile) -> Option<Change> {
        let path = file.entry.path.clone();
        let text = self.workspace.documents.get(&path)?.to_string();
        let after = Text { text, sensitive: self.secrets(file) };
        if after.text == fixed.original.text {
            return None;
        }
        Some(Change { path, fixes: fixed.fix_count, before: fixed.original, after })
    }

    /// Makes checks look for errors even if their lints are off, so that errors caused by fixes are noticed.
    fn enable_error_checks(&mut self) {
        if self.workspace.files().option::<CountsErrors>().is_none() {
            self.workspace.set_option(CountsErrors { is_set: true });
            self.workspace.outdate::<CountsErrors>(Path::new(""));
        }
    }

    /// Sets the texts of the files with these indexes, and checks them.
    fn set_texts<'t>(&mut self, texts: impl Iterator<Item = (usize, &'t str)>) {
        for (at, text) in texts {
            let path = self.files[at].entry.path.clone();
            self.set_document(&path, Some(text));
        }
        self.check();
    }

    /// Returns the files in which fixes can be applied, with their new texts. With a `trial`, only its fixes are
    /// applied.
    fn compute_next_round(
        &self,
        selection: FixSelection<'_>,
        trial: Option<&Batch>,
    ) -> Vec<PendingFix> {
        let indexes: Vec<usize> = match (trial, selection.file) {
            (Some(trial), _) => {
                Vec::from_iter(trial.iter().map(|(_, at)| *at).collect::<BTreeSet<_>>())
            }
            (None, Some(only)) => vec![only],
            (None, None) => (0..self.files.len()).collect(),
        };

        let selected = self.map(&indexes, |&at| (at, self.selected_fixes(at, selection, trial)));

        // Errors are fixed in rounds of their own. Otherwise, one that is gone would make up for one that the fix
        // of working code has caused.
        let mut for_errors = selected.clone();
        for (_, diagnostics) in &mut for_errors {
            diagnostics.retain(is_of_error_lint);
        }

        let round = self.compute_round(&for_errors, selection);
        if round.is_empty() { self.compute_round(&selected, selection) } else { round }
    }

    /// Applies the fixes of the `selected` diagnostics, which are listed by the indexes of their files.
    fn compute_round(
        &self,
        selected: &[(usize, Vec<Diagnostic>)],
        selection: FixSelection<'_>,
    ) -> Vec<PendingFix> {
        // The fixes in several files come first. The others in these files wait for the next round.
        let mut linked = BTreeMap::new();
        for (at, diagnostics) in selected.iter().filter(|_| selection.file.is_none()) {
            for diagnostic in diagnostics.iter().filter(|found| found.fixes_other_files()) {
                self.add_linked_fix(&mut linked, *at, diagnostic);
            }
        }

        // After a panic, the file stays as it is and its diagnostics are reported.
        let others: Vec<_> = selected
            .iter()
            .filter(|(at, found)| !found.is_empty() && !linked.contains_key(at))
            .collect();
        let mut round = self.map(&others, |(at, diagnostics)| {
            Problem::catch(&self.files[*at].key, || self.fix_file(*at, diagnostics, selection))
                .ok()?
        });
        round.extend(linked.into_iter().map(|(at, edits)| self.fix_linked_file(at, edits)));
        round.into_iter().flatten().collect()
    }

    /// Returns the diagnostics of the file with the index `at` whose fixes are to be applied.
    fn selected_fixes(
        &self,
        at: usize,
        selection: FixSelection<'_>,
        trial: Option<&Batch>,
    ) -> Vec<Diagnostic> {
        let file = &self.files[at];
        let Ok(Some(found)) = Problem::catch(&file.key, || file.diagnostics(self)) else {
            return Vec::new();
        };

        let all = found.diagnostics.into_iter().map(|(_, diagnostic)| diagnostic);
        all.filter(|diagnostic| selection.includes(diagnostic))
            .filter(|diagnostic| {
                trial.is_none_or(|trial| trial.contains(&(FixId::of(diagnostic, found.text), at)))
            })
            .collect()
    }

    /// Computes one round of fixes for the file with the index `at`. Returns `None` if nothing changes.
    fn fix_file(
        &self,
        at: usize,
        diagnostics: &[Diagnostic],
        selection: FixSelection<'_>,
    ) -> Option<PendingFix> {
        let file = &self.files[at];
        let text = file.text()?;
        let fixed = apply_fixes(text, diagnostics, selection.allowed)?;

        // Without the original text, the result is always formatted.
        let original = if selection.source == FixSource::LegacySyntax { None } else { Some(text) };
        let after = format_fixed(file, original, fixed.text);
        if after == text {
            return None;
        }

        let before = Text { text: text.to_owned(), sensitive: self.secrets(file) };
        let tried =
            diagnostics.iter().map(|diagnostic| (FixId::of(diagnostic, text), at)).collect();
        let unit = file.unit_or_self().to_owned();
        Some(PendingFix { file: at, unit, before, after, counts: fixed.lints, tried, origin: None })
    }

    /// Like [`Self::fix_file`], for the parts of fixes that change several files.
    fn fix_linked_file(&self, at: usize, linked: LinkedEdits) -> Option<PendingFix> {
        let file = &self.files[at];
        let text = &*self.workspace.files().text(&file.key)?;
        let after = format_fixed(file, Some(text), apply(text, &linked.edits)?);
        let before = Text { text: text.to_owned(), sensitive: self.secrets(file) };

        let LinkedEdits { origin, counts, fixes: tried, .. } = linked;
        let unit = file.unit_or_self().to_owned();
        Some(PendingFix { file: at, unit, before, after, counts, tried, origin: Some(origin) })
    }
}

/// Formats the `fixed` text of `file`, unless the `original` text is given and is not formatted.
pub(super) fn format_fixed(file: &File, original: Option<&str>, fixed: String) -> String {
    let mut formatter = Formatter::default();
    let mut format =
        |text: &str, style| formatter.format_in_style(text, file.entry.file_type, style);

    // Blank lines are the author's. If they are where the formatter would put them, they stay so after the fix.
    let mut styles = vec![file.style];
    if file.entry.file_type.language.form == Form::Rootform
        && file.style.blank_lines == BlankLines::InSortedBlocks
    {
        styles.insert(0, Style { blank_lines: BlankLines::Everywhere, ..file.style });
    }

    for style in styles {
        let Formatted::Changed(new_text) = format(&fixed, style) else { return fixed };
        if original
            .is_none_or(|original| format(strip_bom(original), style) == Formatted::Unchanged)
        {
            return new_text;
        }
    }
    fixed
}
