//! The order in which files are checked: unit by unit, so that the syntax of each can be freed.
//!
//! A unit is a group of files that are checked together, such as a Terraform module.

use super::results::{CheckedFile, SingleCheck};
use crate::analysis::Analyzer;
use crate::db::{FileText, Workspace};
use crate::project::discovery::RunScope;
use crate::project::file::{CheckState, ProjectFile};
use crate::project::skipped::FileSkip;
use crate::project::threads::{MAX_SEQUENTIAL_ITEMS, Threads};
use crate::project::{Problem, Project, analyzers};
use crate::sort;
use crate::terraform;
use foldhash::HashMap;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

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

/// A unit, which is identified by its path and its analyzer. A directory can have units of several languages.
struct UnitToCheck {
    analyzer: &'static dyn Analyzer,
    path: PathBuf,
}

/// The files of one unit that have to be checked.
struct UnitBatch {
    unit: UnitToCheck,
    /// The indexes of the files.
    files: Vec<usize>,
    /// The positions of the batches that the check of this batch reads, such as those of called modules.
    prerequisites: Vec<usize>,
    /// The number of unfinished checks that need the syntax of this batch, including its own check.
    pending_readers: AtomicUsize,
}

impl UnitBatch {
    const fn new(unit: UnitToCheck) -> Self {
        Self {
            unit,
            files: Vec::new(),
            prerequisites: Vec::new(),
            pending_readers: AtomicUsize::new(1),
        }
    }

    /// Checks whether another batch reads this batch. The answer is only valid before the checks start.
    fn is_prerequisite(&self) -> bool {
        self.pending_readers.load(Ordering::Relaxed) > 1
    }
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
        let mut outcomes = Vec::with_capacity(indexes.len());
        let mut batches = self.group_by_unit(indexes, &mut outcomes);
        self.find_prerequisites(&mut batches);

        let outcomes = Mutex::new(outcomes);
        self.threads.map(&in_dependency_order(&batches), |batch| {
            let checked = self.check_batch(batch, &batches);
            outcomes.lock().unwrap_or_else(PoisonError::into_inner).extend(checked);
        });

        let mut outcomes = outcomes.into_inner().unwrap_or_else(PoisonError::into_inner);
        sort::by_key(&mut outcomes, |outcome| outcome.file);
        outcomes
    }

    /// Returns a batch for each unit of the files. Files without a unit are checked at once, and their
    /// results are added to `outcomes`.
    fn group_by_unit(&self, indexes: &[usize], outcomes: &mut Vec<FileOutcome>) -> Vec<UnitBatch> {
        let lookups = self.threads.map(indexes, |file| self.find_unit_or_check(*file));

        let mut batches: Vec<UnitBatch> = Vec::new();
        let mut positions = HashMap::default();
        for (&file, lookup) in indexes.iter().zip(lookups) {
            match lookup {
                UnitLookup::Alone(outcome) => outcomes.push(outcome),
                UnitLookup::Unit(unit) => {
                    let key = (Any::type_id(unit.analyzer), unit.path.clone().into_os_string());
                    let position = *positions.entry(key).or_insert(batches.len());
                    if position == batches.len() {
                        batches.push(UnitBatch::new(unit));
                    }
                    batches[position].files.push(file);
                }
            }
        }
        batches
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

    /// Sets the prerequisites of each batch, and counts the batch among their readers.
    fn find_prerequisites(&self, batches: &mut [UnitBatch]) {
        let files = self.workspace.files();
        let positions: HashMap<&Path, usize> =
            batches.iter().map(|batch| &*batch.unit.path).zip(0..).collect();

        let by_batch: Vec<Vec<usize>> = self.threads.map(batches, |batch| {
            let UnitToCheck { analyzer, path } = &batch.unit;
            let units = ignoring_panic(|| analyzer.prerequisites(path, files)).unwrap_or_default();
            units.iter().filter_map(|unit| positions.get(unit.as_path()).copied()).collect()
        });

        for (position, prerequisites) in by_batch.into_iter().enumerate() {
            for &prerequisite in &prerequisites {
                *batches[prerequisite].pending_readers.get_mut() += 1;
            }
            batches[position].prerequisites = prerequisites;
        }
    }

    /// Checks the files of `batch`, and frees the units that no unfinished batch in `batches` needs.
    fn check_batch(&self, batch: &UnitBatch, batches: &[UnitBatch]) -> Vec<FileOutcome> {
        let files = self.workspace.files();

        // If there are only a few batches, they run in sequence, which leaves the threads free to read
        // the files of this batch in parallel.
        if batches.len() <= MAX_SEQUENTIAL_ITEMS || batch.files.len() > LARGE_UNIT {
            self.threads.map(&batch.files, |file| {
                let path = &self.files[*file].key;
                ignoring_panic(|| {
                    files.get::<SingleCheck>(path);
                    terraform::analyzer::index_terraform_file(path, files);
                })
            });
        }

        let outcomes = batch.files.iter().map(|file| self.check_file(*file)).collect();

        for &position in &batch.prerequisites {
            self.finish_reading(&batches[position]);
        }
        self.finish_reading(batch);
        outcomes
    }

    /// Removes one reader of a batch, and frees its syntax after the last reader.
    fn finish_reading(&self, batch: &UnitBatch) {
        let files = self.workspace.files();
        let was_last_reader = batch.pending_readers.fetch_sub(1, Ordering::Relaxed) == 1;
        if !was_last_reader || !files.frees_units() {
            return;
        }

        // A unit with a file that is open in an editor is going to be checked again.
        let paths = batch.files.iter().map(|file| &*self.files[*file].key);
        if paths.clone().any(|path| self.workspace.documents.get(path).is_some()) {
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
            return (CheckState::Skipped(skip), None);
        }

        // A file that cannot be read is checked as an empty text.
        let problem = if checked.file_check.report.text.is_empty() && file.is_requested() {
            files.get::<FileText>(&file.key).take_error().map(Problem::from)
        } else {
            None
        };
        (CheckState::Checked(AssertUnwindSafe(checked)), problem)
    }
}

/// Runs a step that only prepares a check. A panic in the step happens again in the check, which reports it.
fn ignoring_panic<T>(step: impl FnOnce() -> T) -> Option<T> {
    catch_unwind(AssertUnwindSafe(step)).ok()
}

/// Orders the batches so that each comes after its prerequisites, unless they form a cycle. A prerequisite
/// is placed close to its first reader, so that its syntax can be freed soon.
fn in_dependency_order(batches: &[UnitBatch]) -> Vec<&UnitBatch> {
    // Starting at the batches that no other batch needs keeps prerequisites next to their readers.
    let mut starts: Vec<usize> = (0..batches.len()).collect();
    sort::by_key(&mut starts, |position| batches[*position].is_prerequisite());

    let mut is_visited = vec![false; batches.len()];
    let mut ordered = Vec::with_capacity(batches.len());

    // A depth-first search. The stack has each open batch with its remaining prerequisites.
    let mut stack = Vec::new();
    for start in starts {
        if is_visited[start] {
            continue;
        }
        is_visited[start] = true;
        stack.push((&batches[start], batches[start].prerequisites.iter()));

        while let Some((batch, prerequisites)) = stack.last_mut() {
            if let Some(&next) = prerequisites.find(|position| !is_visited[**position]) {
                is_visited[next] = true;
                stack.push((&batches[next], batches[next].prerequisites.iter()));
            } else {
                ordered.push(*batch);
                stack.pop();
            }
        }
    }
    ordered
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
