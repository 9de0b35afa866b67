//! Applies rounds of fixes in memory until none remains, and undoes those that cause errors.

use super::bisection::{Batch, Bisection};
use super::guard::{ChangedFile, Guard};
use super::round::{PendingFile, next_round};
use super::{FixSelection, FixSource};
use crate::analysis::CountsErrors;
use crate::diagnostic::redact::SecretSource;
use crate::project::secrets::carried_secrets;
use crate::project::{Change, Fixes, Project, Text};
use crate::span::merged;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Maximum number of rounds of applying fixes and checking the files again.
const MAX_ROUNDS: usize = 100;

pub(crate) struct Fixer<'p> {
    pub(crate) project: &'p mut Project,
    selection: FixSelection<'p>,
    bisection: Bisection,
    /// By the indexes of the files.
    fixed: BTreeMap<usize, FixedFile>,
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
struct Failure {
    batch: Batch,
    /// One of the errors that they have caused.
    error: String,
}

impl<'p> Fixer<'p> {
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
            bisection: Bisection::default(),
            fixed: BTreeMap::new(),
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
            let trial = self.bisection.next_round();
            let mut round = next_round(self.project, self.selection, trial.as_ref());
            if trial.is_none() {
                if round.is_empty() || rounds == MAX_ROUNDS {
                    return;
                }
                rounds += 1;
            }

            for pending in &round {
                self.project.write_groups.add(pending, self.fixed.is_empty());
            }
            let failures = self.try_round(&mut round);
            self.keep(round);
            self.reject(failures);
        }
    }

    /// Makes checks look for errors even if their lints are off, so that errors caused by fixes are noticed.
    fn enable_error_checks(&mut self) {
        let workspace = &mut self.project.workspace;
        if workspace.files().option::<CountsErrors>().is_none() {
            workspace.set_option(CountsErrors { is_set: true });
            workspace.outdate::<CountsErrors>(Path::new(""));
        }
    }

    /// Applies a round, and takes the files whose fixes may have caused errors out of it again. Returns their fixes by
    /// the unit under which they are bisected.
    fn try_round(&mut self, round: &mut Vec<PendingFile>) -> BTreeMap<PathBuf, Failure> {
        let changed: Vec<_> =
            round.iter().map(|pending| changed_file(self.project, pending)).collect();
        let guard = Guard::new(&changed, self.project);
        for pending in &*round {
            self.project.carry_secrets(&pending.after, &pending.carried);
        }
        self.set_texts(round.iter().map(|pending| (pending.file, &*pending.after)));

        let mut failures: BTreeMap<PathBuf, Failure> = BTreeMap::new();
        if self.selection.source == FixSource::LegacySyntax {
            return failures;
        }

        // New errors are most likely due to the fixes in their own unit.
        let at_first = guard.regressions(self.project);
        let undone = self.undo(round, |project, pending| {
            at_first.blame(&pending.unit, &changed_file(project, pending))
        });
        let remaining =
            if undone.is_empty() { at_first.clone() } else { guard.regressions(self.project) };

        // Those that are still there come from other units, whose fixes are then searched as one batch.
        let suspects = guard.suspects(&remaining);
        for pending in self.undo(round, |_, pending| suspects.contains(&*pending.unit)) {
            let failure = failures.entry(PathBuf::new()).or_default();
            failure.batch.extend(pending.tried);
            failure.error = remaining.example(&pending.unit);
        }

        let has_other_cause = !failures.is_empty();
        for pending in undone
            .into_iter()
            .filter(|pending| !(has_other_cause && remaining.has_unit(&pending.unit)))
        {
            let error = at_first.example(&pending.unit);
            let failure = failures.entry(pending.unit).or_default();
            failure.batch.extend(pending.tried);
            failure.error = error;
        }
        failures
    }

    /// Takes the files that `has_failed` accepts out of a round, and restores their texts from before it.
    fn undo(
        &mut self,
        round: &mut Vec<PendingFile>,
        has_failed: impl Fn(&Project, &PendingFile) -> bool,
    ) -> Vec<PendingFile> {
        let mut failed: Vec<_> =
            round.extract_if(.., |pending| has_failed(self.project, pending)).collect();

        // Fixes in several files fail together. The list grows while it is searched.
        let mut searched = 0;
        while let Some(origins) = failed.get(searched).map(|pending| pending.origins.clone()) {
            failed.extend(round.extract_if(.., |pending| !pending.origins.is_disjoint(&origins)));
            searched += 1;
        }

        self.set_texts(failed.iter().map(|pending| (pending.file, &*pending.before.text)));
        failed
    }

    /// Sets the texts of the files with these indexes, and checks them.
    fn set_texts<'t>(&mut self, texts: impl Iterator<Item = (usize, &'t str)>) {
        for (at, text) in texts {
            let path = self.project.files[at].entry.path.clone();
            self.project.set_document(&path, Some(text));
        }
        self.project.check();
    }

    fn keep(&mut self, round: Vec<PendingFile>) {
        for pending in round {
            let unfixed = FixedFile { original: pending.before, fix_count: 0 };
            self.fixed.entry(pending.file).or_insert(unfixed).fix_count += pending.count;
        }
    }

    /// Schedules further trials for failed fixes, and gives up those that are known to be at fault.
    fn reject(&mut self, failures: BTreeMap<PathBuf, Failure>) {
        for (unit, Failure { batch, error }) in failures {
            for (id, at) in self.bisection.fail(&unit, batch) {
                let file = &mut self.project.files[at];
                self.undone.entry(file.entry.path.clone()).or_default().insert(id.lint);
                file.rejected_fixes.insert(id, error.clone());
            }
        }
    }

    pub(crate) fn finish(self) -> Fixes {
        let mut changes = Vec::new();
        for (at, FixedFile { mut original, fix_count }) in self.fixed {
            let file = &self.project.files[at];
            let path = file.entry.path.clone();

            if let Some(text) = self.project.text(&path).filter(|text| **text != original.text) {
                let after = Text { text: text.to_string(), sensitive: self.project.secrets(file) };

                // A fix can show that a value is secret, as when it corrects the name of its argument.
                let source = SecretSource { text: &after.text, secrets: &after.sensitive };
                original.sensitive = merged(
                    [carried_secrets(source, &[], &original.text), original.sensitive].concat(),
                );
                changes.push(Change { path, fixes: fix_count, before: original, after });
            }
        }
        Fixes { changes, undone: self.undone }
    }
}

fn changed_file<'p>(project: &'p Project, pending: &PendingFile) -> ChangedFile<'p> {
    ChangedFile { file: &project.files[pending.file], has_unsafe_fix: pending.has_unsafe_fix }
}
