//! Applies rounds of fixes in memory until none remains, and undoes the fixes that cause errors.
//!
//! A *round* is a set of fixes that do not conflict. After each round, the files are checked again, which can offer
//! further fixes. If the fixes `a`, `b` and `c` of a round cause an error, they are undone, and *trials* apply parts of
//! that round. A fix that fails by itself is rejected, and the other fixes are kept.

use super::FixSelection;
use super::attempt::{FailedBatch, FailedBatches, RoundOutcome, attempt_round};
use super::bisection::{FixBisection, FixInFile};
use super::round::{PendingFile, next_round};
use super::write::RoundPosition;
use crate::diagnostic::redact::SecretSource;
use crate::diagnostic::refusal::Refusal;
use crate::project::file::ProjectFile;
use crate::project::secrets::carried_secrets;
use crate::project::{Change, Fixes, Project, Text};
use crate::span::merged;
use foldhash::HashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// Maximum number of rounds of applying fixes and checking the files again.
const MAX_ROUNDS: usize = 100;

/// The state of fixing a project.
pub(crate) struct ProjectFixer<'p> {
    pub(crate) project: &'p mut Project,
    pub(in crate::project) selection: FixSelection<'p>,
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

impl<'p> ProjectFixer<'p> {
    /// Applies the selected fixes, and returns the changes.
    pub(crate) fn run(project: &'p mut Project, selection: FixSelection<'p>) -> Fixes {
        let mut fixer = Self::new(project, selection);
        fixer.apply_rounds();
        fixer.finish()
    }

    pub(crate) fn new(project: &'p mut Project, selection: FixSelection<'p>) -> Self {
        project.enable_error_checks();
        Self {
            project,
            selection,
            bisection: FixBisection::default(),
            fixed_files: BTreeMap::new(),
            undone: BTreeMap::new(),
        }
    }

    /// Applies the selected fixes until none remains.
    pub(crate) fn apply_rounds(&mut self) {
        self.project.check();

        let mut rounds = 0;
        loop {
            let trial = self.bisection.next_trial();
            let round = next_round(self.project, self.selection, trial.as_ref());

            // A trial repeats fixes of an earlier round, so it neither ends the loop nor counts.
            if trial.is_none() {
                if round.is_empty() || rounds == MAX_ROUNDS {
                    return;
                }
                rounds += 1;
            }

            self.record_write_groups(&round);
            let RoundOutcome { kept, failures, ineffective } =
                attempt_round(round, self.selection.source, self.project);
            self.record_kept_fixes(kept);
            self.record_failures(failures);
            for FixInFile { id, file } in ineffective {
                self.project.files[file].rejected_fixes.insert(id, Refusal::Ineffective);
            }
        }
    }

    /// Returns the current texts of the files that were fixed so far, by their paths as they are shown.
    pub(crate) fn fixed_texts(&self) -> HashMap<PathBuf, String> {
        let paths = self.fixed_files.keys().map(|&index| &self.project.files[index].entry.path);
        paths
            .filter_map(|path| Some((path.clone(), self.project.text(path)?.to_string())))
            .collect()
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

    /// Records which files have to be written together if the fixes of a round are kept.
    fn record_write_groups(&mut self, round: &[PendingFile]) {
        let position =
            if self.fixed_files.is_empty() { RoundPosition::First } else { RoundPosition::Later };
        for pending in round {
            let path = self.project.files[pending.file].entry.path.clone();
            self.project.write_groups.add(&path, pending, position);
        }
    }

    fn record_kept_fixes(&mut self, kept: Vec<PendingFile>) {
        for pending in kept {
            let unfixed = FixedFile { original: pending.before, fix_count: 0 };
            let fixed = self.fixed_files.entry(pending.file).or_insert(unfixed);
            fixed.fix_count += pending.fixed_lints.len();

            for lint in pending.fixed_lints {
                *self.project.files[pending.file].applied_fixes.entry(lint).or_default() += 1;
            }
        }
    }

    /// Schedules further trials for failed fixes, and rejects the fixes that are known to be at fault.
    fn record_failures(&mut self, failures: FailedBatches) {
        for (scope, FailedBatch { batch, error }) in failures {
            for FixInFile { id, file } in self.bisection.record_failure(&scope, batch) {
                let file = &mut self.project.files[file];
                self.undone.entry(file.entry.path.clone()).or_default().insert(id.lint);
                file.rejected_fixes.insert(id, Refusal::CausesError { error: error.clone() });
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
