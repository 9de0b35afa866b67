//! Checking the files of a project: each by itself, then with its unit.
//!
//! A unit is a set of files that are checked together, such as a Terraform module. An attachment is a file
//! of a unit that a search for HCL files does not find, such as `.terraform.lock.hcl`.

pub(super) mod results;
mod schedule;
mod single_file;

use super::discovery::discover::{LeavesOut, discover};
use super::discovery::walk::without_leading_dot;
use super::file::{ChangeEffect, CheckState, FilePurpose};
use super::{Problem, Project};
use crate::analysis::UnitReport;
use crate::db::{FileText, Storage};
use crate::rootform::root::Root;
use results::CheckedFile;
use schedule::{FileOutcome, Scheduler};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Number of files whose check a user of an editor does not notice.
const FILES_PER_STEP: usize = 128;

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
    }

    /// Makes the next check faster, for a run that changes no file. After a change, everything is checked again.
    pub(crate) fn expect_no_changes(&mut self) {
        self.mark_outdated_files();
        self.workspace.records_readers = false;
    }

    /// Like [`Self::check`], for the next few files. Returns whether none is left.
    pub(crate) fn check_step(&mut self) -> bool {
        self.check_at_most(FILES_PER_STEP)
    }

    fn check_at_most(&mut self, mut count: usize) -> bool {
        self.mark_outdated_files();

        // The first check frees the syntax of each unit when it is done. A later check follows an edit,
        // so it keeps the syntax for the next edit.
        self.workspace.frees_units = !self.files.were_checked;

        // The check of a unit can add further files: its attachments.
        while count > 0 && !self.files.unchecked.is_empty() {
            let end = count.min(self.files.unchecked.len());
            let next: Vec<usize> = self.files.unchecked.drain(..end).collect();
            self.check_indexes(&next);
            count -= end;
        }
        self.workspace.frees_units = false;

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

        let outcomes = Scheduler::new(self).check(indexes);
        self.files.rechecked.extend(indexes);
        for report in self.store_outcomes(outcomes) {
            self.add_attachments(&report);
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

    /// Adds the attachments of a unit to the project, if their directory was searched or the project was
    /// opened for a list of changed files.
    fn add_attachments(&mut self, report: &UnitReport) {
        for path in &report.attachments {
            if self.workspace.finder.excludes(path) {
                continue;
            }

            if let Some(as_given) = self.path_in_searched_directory(path) {
                self.discovery().add_found(as_given, FilePurpose::Requested);
            } else if self.scope.changed.is_some() {
                let shown_path = self.workspace.files().shown(path).to_owned();
                self.discovery()
                    .add_found(shown_path, FilePurpose::Affected(ChangeEffect::Dependent));
            }
        }
    }

    /// Returns the absolute `path` as a search would show it, if it is in a searched directory.
    fn path_in_searched_directory(&self, path: &Path) -> Option<PathBuf> {
        self.scope.searched.iter().find_map(|directory| {
            let relative = path.strip_prefix(&directory.real).ok()?;
            Some(without_leading_dot(&directory.given.join(relative)))
        })
    }

    /// Records why files that a unit needs could not be read.
    fn add_unit_problems(&mut self, report: &UnitReport) {
        if !self.is_on_disk() {
            return;
        }

        for path in &report.unread {
            let mut known_problems = self.files.problems.iter().chain(&self.files.root_problems);
            if known_problems.any(|problem| self.is_about(problem, path)) {
                continue;
            }

            if let Some(problem) = self.find_read_problem(path, &report.unit)
                && !problem.is_expected_in_checkout(&self.workspace)
            {
                self.files.root_problems.push(problem);
            }
        }
    }

    /// Returns why the file or directory at `path`, which `unit` needs, could not be read. Encryption
    /// with git-crypt is not a problem.
    fn find_read_problem(&self, path: &Path, unit: &Path) -> Option<Problem> {
        let files = self.workspace.files();
        if path.is_file() && files.get::<FileText>(path).is_git_crypt {
            return None;
        }

        // A search finds broken symlinks, unreadable directories and files that are not regular.
        let start = if path.starts_with(unit) { unit } else { path };
        let start = Path::new(".").join(files.shown(start));
        let options = self.scope.search_options(LeavesOut::Nothing, &self.workspace);
        let problems = discover(&[start], &options).problems;
        if let Some(problem) = problems.into_iter().find(|problem| self.is_about(problem, path)) {
            return Some(problem);
        }

        if !path.is_file() {
            return None;
        }
        files.get::<FileText>(path).take_error().map(Problem::from)
    }

    /// Checks whether `problem` is about the absolute `path`.
    fn is_about(&self, problem: &Problem, path: &Path) -> bool {
        self.workspace.finder.absolute(&problem.path) == path
    }

    /// Returns the dialects that contain requested files, with their directories.
    pub fn dialect_roots(&self) -> Vec<(PathBuf, Arc<Root>)> {
        crate::rootform::analyzer::dialects(self.workspace.files())
    }

    /// Checks whether the other files of the units are known, unlike for standard input without a path.
    pub(super) fn has_whole_units(&self) -> bool {
        self.workspace.storage != Storage::Excerpt
    }

    pub(super) fn is_on_disk(&self) -> bool {
        self.workspace.storage == Storage::Disk
    }
}
