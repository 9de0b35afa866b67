//! Handles the files that the check of a unit comes across: attachments, ignored files, and unreadable files.
//!
//! An attachment is a file of a unit that a search for HCL files does not find, such as `.terraform.lock.hcl`.

use crate::db::{FileText, parent};
use crate::languages::interface::{Loading, UnitReport};
use crate::project::discovery::discover::SearchBounds;
use crate::project::discovery::discover::{LeavesOut, discover};
use crate::project::discovery::error::ProblemKind;
use crate::project::discovery::walk::without_leading_dot;
use crate::project::file::{ChangeEffect, FilePurpose, prevents_loading};
use crate::project::{Problem, Project};
use crate::source::ContentFault;
use crate::source::file_types::FileType;
use crate::source::is_outside;
use std::path::{Path, PathBuf};

impl Project {
    /// Adds the attachments of a unit to the project, if their directory was searched or the project was
    /// opened for a list of changed files.
    pub(super) fn add_attachments(&mut self, report: &UnitReport) {
        for path in &report.attachments {
            if self.workspace.finder.excludes(path) {
                continue;
            }

            if let Some(searched_path) = self.path_in_searched_directory(path) {
                self.discovery().add_found(searched_path, FilePurpose::Requested);
            } else if self.scope.changed.is_some() {
                let shown_path = self.workspace.files().shown(path).to_owned();
                self.discovery()
                    .add_found(shown_path, FilePurpose::Affected(ChangeEffect::Dependent));
            }
        }
    }

    /// Adds the ignored files that a unit loads and its tool can't parse. A search skips them, but the tool doesn't.
    pub(super) fn add_broken_ignored_files(&mut self, report: &UnitReport) {
        // An editor checks an ignored file once it's opened.
        if report.ignored_files.is_empty() || self.workspace.is_in_editor() {
            return;
        }
        let covers_unit = self.scope.changed.is_some() || self.scope.is_searched(&report.unit);
        let directory = if report.unit.is_dir() { &report.unit } else { parent(&report.unit) };
        let repository = self.workspace.files().repository(directory);

        for &(ref path, loading) in &report.ignored_files {
            // A flag, a declaration, or a symlink can name any file.
            let is_candidate =
                (covers_unit || self.scope.is_searched(path)) && !is_outside(path, &repository);
            if !is_candidate {
                continue;
            }
            if let Some(index) = self.files.position(path) {
                // A Terragrunt unit can pass a file that is only an environment to its module.
                if loading == Loading::Certain && self.files[index].is_ignored() {
                    self.files[index].purpose = FilePurpose::Ignored(loading);
                }
                continue;
            }

            let files = self.workspace.files();
            let file = files.get::<FileText>(path);
            if file.fault == Some(ContentFault::NotUtf8) {
                if loading == Loading::Certain
                    && let Some(error) = file.take_error()
                {
                    self.files.add_problem_once(error.into());
                }
            } else if files
                .engine()
                .file_report(path, files)
                .diagnostics
                .iter()
                .any(prevents_loading)
            {
                let shown_path = self
                    .path_in_searched_directory(path)
                    .unwrap_or_else(|| files.shown_with_dots(path));
                self.discovery().add_found(shown_path, FilePurpose::Ignored(loading));
            }
        }
    }

    /// Returns the absolute `path` as a search would show it, if it is in a searched directory.
    fn path_in_searched_directory(&self, path: &Path) -> Option<PathBuf> {
        self.scope.searched_directories.iter().find_map(|directory| {
            let relative = path.strip_prefix(&directory.real).ok()?;
            Some(without_leading_dot(&directory.given.join(relative)))
        })
    }

    /// Records why files that a unit needs could not be read.
    pub(super) fn add_unit_problems(&mut self, report: &UnitReport) {
        if !self.is_on_disk() {
            return;
        }

        for path in &report.unread {
            let mut known_problems = self.files.problems.iter().chain(&self.files.root_problems);
            if known_problems.any(|problem| self.is_about(problem, path)) {
                continue;
            }

            if let Some(problem) = self.find_forbidden_symlink(path, &report.unit) {
                self.files.problems.push(problem);
            } else if let Some(problem) = self.find_read_problem(path, &report.unit)
                && !problem.is_expected_in_checkout(&self.workspace)
            {
                self.files.root_problems.push(problem);
            }
        }
    }

    /// Returns the problem of a symlink at `path` that leaves `unit`, if its language rejects the whole unit for that.
    fn find_forbidden_symlink(&self, path: &Path, unit: &Path) -> Option<Problem> {
        if !path.starts_with(unit) || !path.is_symlink() {
            return None;
        }

        let may_leave = |_: &Path, file_type: FileType| !file_type.is_confined();
        let bounds = SearchBounds { may_leave: &may_leave, ..SearchBounds::WITHIN_ROOTS };
        self.search_for_problem(path, unit, bounds)
            .filter(|problem| matches!(problem.kind, ProblemKind::OutsideRoot { .. }))
    }

    /// Searches the directory `start`, and returns its problem with `path`.
    fn search_for_problem(
        &self,
        path: &Path,
        start: &Path,
        bounds: SearchBounds<'_>,
    ) -> Option<Problem> {
        let start = Path::new(".").join(self.workspace.files().shown(start));
        let options = self.scope.search_options(LeavesOut::Nothing, &self.workspace);
        let problems = discover(&[start], &options, bounds).problems;
        problems.into_iter().find(|problem| self.is_about(problem, path))
    }

    /// Returns why the file or directory at `path`, which `unit` needs, could not be read. Encryption
    /// with git-crypt is not a problem.
    fn find_read_problem(&self, path: &Path, unit: &Path) -> Option<Problem> {
        let files = self.workspace.files();
        if path.is_file() && files.get::<FileText>(path).fault == Some(ContentFault::GitCrypt) {
            return None;
        }

        // A search finds broken symlinks, unreadable directories and files that are not regular.
        let start = if path.starts_with(unit) { unit } else { path };
        if let Some(problem) = self.search_for_problem(path, start, SearchBounds::WITHIN_ROOTS) {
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
}
