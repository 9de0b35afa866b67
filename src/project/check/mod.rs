//! Checking the files of a project: each by itself, then with its unit.
//!
//! A unit is a set of files that are checked together, such as a Terraform module.

mod batches;
mod schedule;
mod unit_files;

use super::Project;
use super::file::CheckState;
use super::results::checked_file::CheckedFile;
use crate::languages::interface::UnitReport;
use schedule::{FileOutcome, Scheduler};
use std::path::Path;
use std::sync::Arc;

/// Number of files whose check a user of an editor does not notice.
const FILES_PER_STEP: usize = 128;

/// Number of files up to which keeping their syntax takes little memory, and saves parsing them for each round of fixes.
const SMALL_PROJECT: usize = 256;

impl Project {
    /// Adds the files that the requested files can break, so that their errors are reported too.
    pub(crate) fn add_affected(&mut self) {
        if self.is_on_disk() {
            self.discovery().add_affected();
        }
    }

    /// Checks the files that the changes since the last check affect.
    pub fn check(&mut self) {
        self.check_at_most(usize::MAX);

        // An editor shows no patches.
        if !self.workspace.is_in_editor() && self.find_secrets_in_repairs() {
            self.check_at_most(usize::MAX);
        }
    }

    /// Makes the next check faster, for a run that changes no file. After a change, everything is checked again.
    pub(crate) fn expect_no_changes(&mut self) {
        self.mark_outdated_files();
        self.workspace.tuning.records_readers = false;
    }

    /// Saves memory in a run that ends after one command, so that no edit follows for which the syntax would be kept.
    pub(crate) fn expect_one_command(&mut self) {
        let tuning = &mut self.workspace.tuning;
        tuning.always_frees_units = self.files.len() > SMALL_PROJECT;
        tuning.frees_units = tuning.always_frees_units;
    }

    /// Like [`Self::check`], for the next few files. Returns whether none is left.
    pub(crate) fn check_step(&mut self) -> bool {
        self.check_at_most(FILES_PER_STEP)
    }

    /// Checks the next `count` files that have no current result. Returns whether none is left.
    fn check_at_most(&mut self, mut count: usize) -> bool {
        self.mark_outdated_files();

        // The first check frees the syntax of each unit when it is done. A later check follows an edit, so it
        // usually keeps the syntax for the next edit.
        let always_frees = self.workspace.tuning.always_frees_units;
        self.workspace.tuning.frees_units = always_frees || !self.files.were_checked;

        // The check of a unit can add further files, such as its lock file.
        while count > 0 && !self.files.unchecked.is_empty() {
            let end = count.min(self.files.unchecked.len());
            let next: Vec<usize> = self.files.unchecked.drain(..end).collect();
            self.check_indexes(&next);
            count -= end;
        }
        self.workspace.tuning.frees_units = always_frees;

        let is_done = self.files.unchecked.is_empty();
        self.files.were_checked |= is_done;
        is_done
    }

    /// Like [`Self::check`], but may leave out all files except the file at `path`.
    pub(crate) fn check_file(&mut self, path: &Path) {
        // Unused suppressions are only known after the first check of all files. In a small project, that is quick.
        if !self.files.were_checked && self.files.unchecked.len() <= FILES_PER_STEP {
            return self.check();
        }

        self.mark_outdated_files();
        let Some(wanted) = self.position(path) else { return };
        let indexes: Vec<usize> =
            self.files.unchecked.extract_if(.., |index| *index == wanted).collect();
        self.check_indexes(&indexes);
    }

    fn check_indexes(&mut self, indexes: &[usize]) {
        if indexes.is_empty() {
            return;
        }

        self.change_index.take();
        let outcomes = Scheduler::new(self).check(indexes);
        self.files.rechecked.extend(indexes);
        for report in self.store_outcomes(outcomes) {
            self.add_attachments(&report);
            self.add_broken_ignored_files(&report);
            self.add_unit_problems(&report);
        }
    }

    /// Stores the results of a check. Returns the reports of their units, without consecutive duplicates.
    fn store_outcomes(&mut self, outcomes: Vec<FileOutcome>) -> Vec<Arc<UnitReport>> {
        let mut reports: Vec<Arc<UnitReport>> = Vec::new();
        for FileOutcome { file: index, state, problem } in outcomes {
            self.files.set_state(index, state);

            // An upgrade checks each file several times, so the problem may be known already.
            if let Some(problem) = problem {
                self.files.add_problem_once(*problem);
            }

            if let Some(checked) = self.files[index].checked()
                && let Some(report) = &checked.unit
                && reports.last().is_none_or(|last| !Arc::ptr_eq(last, report))
            {
                reports.push(Arc::clone(report));
            }
        }
        reports
    }

    /// Marks the files whose results are outdated.
    pub(crate) fn mark_outdated_files(&mut self) {
        for key in self.workspace.apply_changes::<CheckedFile>() {
            if let Some(index) = self.files.position(&key)
                && !matches!(self.files[index].state, CheckState::Unchecked)
            {
                self.files[index].state = CheckState::Unchecked;
                self.files.unchecked.push(index);
            }
        }
    }
}
