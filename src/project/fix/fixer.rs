//! Applies rounds of fixes in memory until none remains, and undoes the fixes that cause errors.

use super::bisection::{BisectionScope, FixBatch, FixBisection, FixInFile};
use super::guard::FixGuard;
use super::round::{PendingFile, next_round};
use super::write::RoundPosition;
use super::{FixSelection, FixSource};
use crate::analysis::CountsErrors;
use crate::diagnostic::redact::SecretSource;
use crate::project::file::ProjectFile;
use crate::project::secrets::carried_secrets;
use crate::project::{Change, Fixes, Project, Text};
use crate::span::merged;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Maximum number of rounds of applying fixes and checking the files again.
const MAX_ROUNDS: usize = 100;

/// The state of fixing a project.
pub(crate) struct ProjectFixer<'p> {
    pub(crate) project: &'p mut Project,
    selection: FixSelection<'p>,
    bisection: FixBisection,
    /// The files with fixes that were kept, by their indexes.
    fixed_files: BTreeMap<usize, FixedFile>,
    /// See [`Fixes::undone`].
    undone: BTreeMap<PathBuf, BTreeSet<&'static str>>,
}

/// A file with fixes that were kept.
struct FixedFile {
    /// The text before the first fix.
    original: Text,
    fix_count: usize,
}

/// The fixes of a round that were undone, and that are bisected together.
#[derive(Default)]
struct FailedBatch {
    batch: FixBatch,
    /// One of the errors that they have caused.
    error: String,
}

impl FailedBatch {
    fn add(&mut self, fixes: FixBatch, error: String) {
        self.batch.extend(fixes);
        self.error = error;
    }
}

/// The failed batches of a round.
type FailedBatches = BTreeMap<BisectionScope, FailedBatch>;

impl<'p> ProjectFixer<'p> {
    /// Applies the selected fixes, and returns the changes.
    pub(crate) fn run(project: &'p mut Project, selection: FixSelection<'p>) -> Fixes {
        let mut fixer = Self::new(project, selection);
        fixer.apply_rounds();
        fixer.finish()
    }

    pub(crate) fn new(project: &'p mut Project, selection: FixSelection<'p>) -> Self {
        let mut fixer = Self {
            project,
            selection,
            bisection: FixBisection::default(),
            fixed_files: BTreeMap::new(),
            undone: BTreeMap::new(),
        };
        fixer.enable_error_checks();
        fixer
    }

    /// Applies the selected fixes until none remains.
    pub(crate) fn apply_rounds(&mut self) {
        self.project.check();

        let mut rounds = 0;
        loop {
            let trial = self.bisection.next_trial();
            let mut round = next_round(self.project, self.selection, trial.as_ref());

            // A trial repeats fixes of an earlier round, so it neither ends the loop nor counts.
            if trial.is_none() {
                if round.is_empty() || rounds == MAX_ROUNDS {
                    return;
                }
                rounds += 1;
            }

            let position = if self.fixed_files.is_empty() {
                RoundPosition::First
            } else {
                RoundPosition::Later
            };
            for pending in &round {
                self.project.write_groups.add(pending, position);
            }

            let failures = self.try_round(&mut round);
            self.keep(round);
            self.reject(failures);
        }
    }

    /// Returns the changes of all rounds.
    pub(crate) fn finish(self) -> Fixes {
        let changes = self
            .fixed_files
            .into_iter()
            .filter_map(|(index, fixed)| {
                fixed.into_change(&self.project.files[index], self.project)
            })
            .collect();
        Fixes { changes, undone: self.undone }
    }

    /// Makes checks look for errors even if their lints are off, so that errors caused by fixes are noticed.
    fn enable_error_checks(&mut self) {
        let workspace = &mut self.project.workspace;
        if workspace.files().option::<CountsErrors>().is_none() {
            workspace.set_option(CountsErrors { is_set: true });
            workspace.outdate::<CountsErrors>(Path::new(""));
        }
    }

    /// Applies a round, and takes the files whose fixes may have caused errors out of it again.
    fn try_round(&mut self, round: &mut Vec<PendingFile>) -> FailedBatches {
        let guard = FixGuard::new(round, self.project);
        for pending in &*round {
            self.project.carry_secrets(&pending.after, &pending.carried_secrets);
        }
        self.set_texts(round.iter().map(|pending| (pending.file, &*pending.after)));

        // Legacy syntax can hide errors, so new errors are no reason to undo its fixes.
        if self.selection.source == FixSource::LegacySyntax {
            return FailedBatches::new();
        }
        self.undo_harmful_fixes(round, &guard)
    }

    /// Takes the files whose fixes may have caused errors out of an applied round, and returns their fixes.
    fn undo_harmful_fixes(
        &mut self,
        round: &mut Vec<PendingFile>,
        guard: &FixGuard,
    ) -> FailedBatches {
        let mut failures = FailedBatches::new();

        // New errors are most likely due to the fixes in their own unit.
        let regressions = guard.regressions(self.project);
        let undone_files =
            self.undo(round, |pending, project| regressions.may_be_due_to(pending, project));
        let remaining_regressions = if undone_files.is_empty() {
            regressions.clone()
        } else {
            guard.regressions(self.project)
        };

        // The errors that remain come from other units, whose fixes are then searched as one batch.
        let suspects = guard.suspects(&remaining_regressions);
        for pending in self.undo(round, |pending, _| suspects.contains(&*pending.unit)) {
            let error = remaining_regressions.describe_new_error(&pending.unit);
            failures.entry(BisectionScope::AcrossUnits).or_default().add(pending.batch, error);
        }

        let has_suspects = !failures.is_empty();
        for pending in undone_files {
            // The unit was still broken without its own fixes, so they get another chance.
            if has_suspects && remaining_regressions.has_unit(&pending.unit) {
                continue;
            }

            let error = regressions.describe_new_error(&pending.unit);
            failures
                .entry(BisectionScope::Unit(pending.unit))
                .or_default()
                .add(pending.batch, error);
        }
        failures
    }

    /// Takes the files that `has_failed` accepts out of a round, and restores their texts from before the round.
    fn undo(
        &mut self,
        round: &mut Vec<PendingFile>,
        has_failed: impl Fn(&PendingFile, &Project) -> bool,
    ) -> Vec<PendingFile> {
        let mut failed: Vec<_> =
            round.extract_if(.., |pending| has_failed(pending, self.project)).collect();

        // Fixes in several files fail together. The list grows while it is searched.
        let mut searched = 0;
        while searched < failed.len() {
            let origin_units = failed[searched].origin_units.clone();
            failed.extend(
                round.extract_if(.., |pending| !pending.origin_units.is_disjoint(&origin_units)),
            );
            searched += 1;
        }

        self.set_texts(failed.iter().map(|pending| (pending.file, &*pending.before.text)));
        failed
    }

    /// Sets the texts of the files with these indexes, and checks them.
    fn set_texts<'t>(&mut self, texts: impl Iterator<Item = (usize, &'t str)>) {
        for (index, text) in texts {
            let path = self.project.files[index].entry.path.clone();
            self.project.set_document(&path, Some(text));
        }
        self.project.check();
    }

    /// Records the fixes of the files that are still in a round.
    fn keep(&mut self, round: Vec<PendingFile>) {
        for pending in round {
            let unfixed = FixedFile { original: pending.before, fix_count: 0 };
            let fixed = self.fixed_files.entry(pending.file).or_insert(unfixed);
            fixed.fix_count += pending.fix_count;
        }
    }

    /// Schedules further trials for failed fixes, and gives up the fixes that are known to be at fault.
    fn reject(&mut self, failures: FailedBatches) {
        for (scope, FailedBatch { batch, error }) in failures {
            for FixInFile { id, file } in self.bisection.record_failure(&scope, batch) {
                let file = &mut self.project.files[file];
                self.undone.entry(file.entry.path.clone()).or_default().insert(id.lint);
                file.rejected_fixes.insert(id, error.clone());
            }
        }
    }
}

impl FixedFile {
    /// Returns the change from the original text to the current text of `file`, unless they are equal.
    fn into_change(self, file: &ProjectFile, project: &Project) -> Option<Change> {
        let Self { original: mut before, fix_count } = self;

        let text = project.text(&file.entry.path)?;
        if *text == before.text {
            return None;
        }
        let after = Text { text: text.to_string(), sensitive: project.secrets(file) };

        // A fix can show that a value is secret, as when it corrects the name of its argument.
        let source = SecretSource { text: &after.text, secrets: &after.sensitive };
        let revealed = carried_secrets(source, &[], &before.text);
        before.sensitive = merged([revealed, before.sensitive].concat());

        Some(Change { path: file.entry.path.clone(), fixes: fix_count, before, after })
    }
}
