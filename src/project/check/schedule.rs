//! The order in which files are checked: unit by unit, so that the syntax of each can be freed.
//!
//! A unit is a group of files that are checked together, such as a Terraform module. The files of one unit are a
//! [batch](UnitBatch). If `prod` calls `modules/network`, the batch of `modules/network` starts first, and its syntax is
//! freed when both batches are done.

use super::batches::{
    UnitBatch, UnitToCheck, group_by_unit, in_dependency_order, set_prerequisites,
};
use crate::db::{FileText, Workspace};
use crate::project::discovery::RunScope;
use crate::project::file::{CheckState, FileSkip, ProjectFile};
use crate::project::results::checked_file::{CheckedFile, SingleCheck};
use crate::project::threads::{MAX_SEQUENTIAL_ITEMS, Threads};
use crate::project::{Problem, Project, analyzers};
use crate::sync;
use foldhash::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::Ordering;

/// Number of files above which a unit is read in parallel, even if there are many other units.
const LARGE_UNIT: usize = 256;

/// The result of checking a file.
pub(super) struct FileOutcome {
    /// The index of the file.
    pub(super) file: usize,
    pub(super) state: CheckState,
    /// Why the file could not be read or checked.
    pub(super) problem: Option<Box<Problem>>,
}

/// The result of looking for the unit of a file.
enum UnitLookup {
    Unit(UnitToCheck),
    /// The file has no unit, and is already checked.
    Alone(FileOutcome),
}

/// Runs the checks of the files of a project.
pub(super) struct Scheduler<'p> {
    files: &'p [ProjectFile],
    scope: &'p RunScope,
    workspace: &'p Workspace,
    threads: &'p Threads,
}

impl<'p> Scheduler<'p> {
    pub(super) fn new(Project { files, scope, workspace, threads, .. }: &'p Project) -> Self {
        Self { files, scope, workspace, threads }
    }

    /// Checks the files with these indexes. The results are in the order of the indexes.
    pub(super) fn check(&self, indexes: &[usize]) -> Vec<FileOutcome> {
        let lookups = self.threads.map(indexes, |file| self.find_unit_or_check(*file));

        let mut outcomes = Vec::with_capacity(indexes.len());
        let mut files_with_units = Vec::with_capacity(indexes.len());
        for (&file, lookup) in indexes.iter().zip(lookups) {
            match lookup {
                UnitLookup::Unit(unit) => files_with_units.push((file, unit)),
                UnitLookup::Alone(outcome) => outcomes.push(outcome),
            }
        }

        let mut batches = group_by_unit(files_with_units);
        let prerequisites = self.find_prerequisites(&batches);
        set_prerequisites(&mut batches, prerequisites);

        let outcomes = Mutex::new(outcomes);
        self.threads.map(&in_dependency_order(&batches), |batch| {
            let checked = self.check_batch(batch, &batches);
            sync::lock(&outcomes).extend(checked);
        });

        let mut outcomes = sync::into_inner(outcomes);
        outcomes.sort_by_key(|outcome| outcome.file);
        outcomes
    }

    /// Finds the unit of the file with this index, or checks the file if it has no unit.
    fn find_unit_or_check(&self, file: usize) -> UnitLookup {
        let files = self.workspace.files();
        let path = &self.files[file].key;
        let find_unit = || {
            let analyzer = analyzers::analyzer_for(path, files)?;
            Some(UnitToCheck { analyzer, path: analyzer.unit_of(path, files)? })
        };
        if let Some(unit) = ignoring_panic(find_unit).flatten() {
            return UnitLookup::Unit(unit);
        }

        let outcome = self.check_file(file);
        files.release(path);
        UnitLookup::Alone(outcome)
    }

    /// Returns the [prerequisites](UnitBatch::prerequisites) of each batch.
    fn find_prerequisites(&self, batches: &[UnitBatch]) -> Vec<Vec<usize>> {
        let files = self.workspace.files();
        let positions: HashMap<&Path, usize> =
            batches.iter().map(|batch| &*batch.unit.path).zip(0..).collect();

        self.threads.map(batches, |batch| {
            let UnitToCheck { analyzer, path } = &batch.unit;
            let units = ignoring_panic(|| analyzer.prerequisites(path, files)).unwrap_or_default();
            units.iter().filter_map(|unit| positions.get(unit.as_path()).copied()).collect()
        })
    }

    /// Checks the files of `batch`, and frees the units that no unfinished batch in `batches` needs.
    fn check_batch(&self, batch: &UnitBatch, batches: &[UnitBatch]) -> Vec<FileOutcome> {
        // If there are only a few batches, they run in sequence, which leaves the threads free to read
        // the files of this batch in parallel.
        if batches.len() <= MAX_SEQUENTIAL_ITEMS || batch.files.len() > LARGE_UNIT {
            self.preload_files(batch);
        }

        let outcomes = batch.files.iter().map(|file| self.check_file(*file)).collect();

        for &position in &batch.prerequisites {
            self.finish_reading(&batches[position]);
        }
        self.finish_reading(batch);
        outcomes
    }

    /// Fills the cache, in parallel, with the values that the check of a batch needs from each of its files.
    fn preload_files(&self, batch: &UnitBatch) {
        let files = self.workspace.files();
        self.threads.map(&batch.files, |file| {
            let path = &self.files[*file].key;
            ignoring_panic(|| {
                files.get::<SingleCheck>(path);
                batch.unit.analyzer.preload(path, files);
            })
        });
    }

    /// Removes one reader of a batch, and frees its syntax after the last reader.
    fn finish_reading(&self, batch: &UnitBatch) {
        let files = self.workspace.files();
        let was_last_reader = batch.remove_reader() == 0;
        if !was_last_reader || !files.frees_units() {
            return;
        }

        // A unit with a file that is open in an editor is going to be checked again.
        let paths = batch.files.iter().map(|file| &*self.files[*file].key);
        let is_open = |path| self.workspace.documents.get(path).is_some();
        if !self.workspace.tuning.always_frees_units && paths.clone().any(is_open) {
            return;
        }

        files.release(&batch.unit.path);
        for path in paths {
            files.release(path);
        }
    }

    /// Checks the file with this index. A panic fails only this file.
    fn check_file(&self, index: usize) -> FileOutcome {
        let file = &self.files[index];
        let (state, problem) = Problem::catch(&file.entry.path, || self.compute_state(file))
            .unwrap_or_else(|problem| (CheckState::Failed, Some(problem)));

        self.threads.progress.fetch_add(1, Ordering::Relaxed);
        FileOutcome { file: index, state, problem: problem.map(Box::new) }
    }

    /// Returns the new state of a file, and the reason if it could not be read.
    fn compute_state(&self, file: &ProjectFile) -> (CheckState, Option<Problem>) {
        let files = self.workspace.files();
        let checked = files.get::<CheckedFile>(&file.key);

        if let Some(cause) = checked.skip_cause
            && let Some(skip) = FileSkip::for_cause(
                file,
                cause,
                &checked.file_check.directives,
                self.scope,
                self.workspace,
            )
        {
            let is_unformatted = checked.file_check.unformatted.is_some();
            let kept = is_unformatted.then_some(checked);
            return (CheckState::Skipped(skip, kept), None);
        }

        // A file that cannot be read is checked as an empty text.
        let problem = if checked.file_check.report.text.is_empty() && file.is_requested() {
            files.get::<FileText>(&file.key).take_error().map(Problem::from)
        } else {
            None
        };
        (CheckState::Checked(checked), problem)
    }
}

/// Runs a step that only prepares a check. A panic in the step happens again in the check, which reports it.
fn ignoring_panic<T>(step: impl FnOnce() -> T) -> Option<T> {
    catch_unwind(AssertUnwindSafe(step)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::db::{Derived, ParsedFile};
    use crate::project::Overrides;
    use std::sync::Arc;

    /// Whether an editor has the file open.
    #[derive(Clone, Copy, PartialEq, Eq)]
    enum InEditor {
        Open,
        Closed,
    }

    /// Checks whether the cached `T` of a file is gone after a check.
    fn is_freed<T: Derived>(name: &str, text: &str, in_editor: InEditor) -> bool {
        let directory = tempfile::tempdir().unwrap();
        let root = directory.path().canonicalize().unwrap();
        let path = root.join(name);
        std::fs::write(&path, text).unwrap();

        let mut project = Project::open(&[root], Overrides::default()).unwrap();
        let unsaved_text = if in_editor == InEditor::Open { Some(text) } else { None };
        project.set_text(&path, unsaved_text);

        let value = Arc::downgrade(&project.workspace.files().get::<T>(&path));
        project.check();
        value.upgrade().is_none()
    }

    #[test]
    fn the_syntax_of_a_module_is_freed() {
        // The syntax of a small file stays for a while, since an equal file may follow.
        let text = format!("locals {{\n  a = [{}]\n}}\n", "1, ".repeat(30_000));
        assert!(is_freed::<ParsedFile>("main.tf", &text, InEditor::Closed));
    }

    #[test]
    fn the_indexes_of_a_source_root_are_freed_unless_it_is_open() {
        let manifest = "dialect \"a\" {\n}\n";
        assert!(is_freed::<SingleCheck>("dialect.rf.hcl", manifest, InEditor::Closed));
        assert!(!is_freed::<SingleCheck>("dialect.rf.hcl", manifest, InEditor::Open));
    }
}
