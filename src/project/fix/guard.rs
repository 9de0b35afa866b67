//! The guard of fixes: it finds the errors that a round of fixes has caused, by counting them before and after it.
//!
//! It reads the results of the checks before anything is filtered, and also the results of files outside of the run.
//! So no selection of lints or files, no level, no suppression and no baseline hides an error from it.
//!
//! The errors of a unit, such as a Terraform module, have several [counters](ErrorCounter), and a *regression* is a
//! counter that has increased. So a fix that removes an `unknown-argument` and adds an `unknown-symbol` is noticed.

use super::round::PendingFile;
use crate::db::Files;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::interface::Analyzer;
use crate::lint::{is_error, is_syntax_error};
use crate::messages::legacy_syntax;
use crate::project::file::ProjectFile;
use crate::project::graph::UnitGraph;
use crate::project::results::checked_file::CheckedFile;
use crate::project::secrets::{FileSecrets, Redactor};
use crate::project::{Problem, Project, analyzers};
use crate::source::file_types::Semantics;
use crate::text::PathText;
use foldhash::HashSet;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The units that a round of fixes can break, with their errors before the round.
pub(super) struct FixGuard {
    units: WatchedUnits,
    errors_before: ErrorCounts,
    /// `None` if all fixes are safe. A safe fix keeps the meaning, so it needs no search for dependent units.
    unsafe_fixes: Option<UnsafeFixes>,
    /// The units in which the round [uncovers code](PendingFile::uncovers_code).
    repaired_units: HashSet<PathBuf>,
    /// The units with a [suspended lint](Analyzer::suspended_lint) before the round, each with that lint and its analyzer.
    suspended_lints: BTreeMap<PathBuf, (&'static str, &'static dyn Analyzer)>,
}

/// The files with unsafe fixes, which can break other units too.
struct UnsafeFixes {
    /// Maps each file to its unit.
    units_by_file: BTreeMap<PathBuf, PathBuf>,
    graph: UnitGraph,
}

/// The members of the units whose errors are counted, by the paths of the units. A file without a unit stands for itself.
type WatchedUnits = BTreeMap<PathBuf, HashSet<PathBuf>>;

/// The errors of all watched units.
type ErrorCounts = BTreeMap<UnitCounter, Vec<CountedError>>;

/// One counter of the unit at a path.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct UnitCounter {
    unit: PathBuf,
    counter: ErrorCounter,
}

/// The diagnostics of a unit that are counted together.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum ErrorCounter {
    /// The errors that a file has on its own. A failed check or a skip of the file counts as one more error.
    File(PathBuf),
    /// The errors of one lint that a file has on its own, so that a fix cannot trade one kind for another.
    LintInFile(PathBuf, &'static str),
    /// The errors of one lint that depend on the whole unit.
    Errors(&'static str),
    /// The warnings of one lint that mean that the code fails with some inputs or versions.
    Warnings(&'static str),
}

/// An error in a member of a watched unit.
struct CountedError {
    file: PathBuf,
    /// `None` if the check of the file has failed, or if the file is skipped.
    diagnostic: Option<Diagnostic>,
}

/// The counters that a round of fixes has increased.
#[derive(Default)]
pub(super) struct RoundRegressions {
    by_unit: BTreeMap<PathBuf, Vec<IncreasedCounter>>,
}

struct IncreasedCounter {
    counter: ErrorCounter,
    count: usize,
    /// The description of one of its new errors.
    new_error: String,
}

impl FixGuard {
    /// Counts the errors before the files of a `round` get their new texts.
    pub(super) fn new(round: &[PendingFile], project: &Project) -> Self {
        let files = project.workspace.files();

        let mut units = WatchedUnits::new();
        let mut units_by_unsafe_file = BTreeMap::new();
        let mut suspended_lints = BTreeMap::new();
        for pending in round {
            let file = &project.files[pending.file];
            watch_unit_of(file, &mut units, files);
            if pending.has_unsafe_fix {
                units_by_unsafe_file.insert(file.key.to_path_buf(), file.unit_or_self().to_owned());
            }
            if let Some(unit) = file.unit()
                && let Some(analyzer) = analyzers::analyzer_for(&file.key, files)
                && let Some(lint) = analyzer.suspended_lint(unit, files)
            {
                suspended_lints.insert(unit.to_owned(), (lint, analyzer));
            }
        }

        let unsafe_fixes = (!units_by_unsafe_file.is_empty())
            .then(|| watch_dependents(units_by_unsafe_file, &mut units, files));

        let errors_before = count_errors(&units, project);
        let repaired_units = round
            .iter()
            .filter(|pending| pending.uncovers_code)
            .map(|pending| pending.unit.clone())
            .collect();
        Self { units, errors_before, unsafe_fixes, repaired_units, suspended_lints }
    }

    /// Compares the current errors with the errors before the round.
    pub(super) fn regressions(&self, project: &Project) -> RoundRegressions {
        let mut regressions = RoundRegressions::default();
        for (key, mut after) in count_errors(&self.units, project) {
            // Some corrections take several rounds. Repairing `match = { … }` also reveals the slips inside it.
            match key.counter {
                ErrorCounter::LintInFile(..) => after.retain(|error| error.fix_safety().is_none()),
                ErrorCounter::File(_) => {
                    after.retain(|error| error.fix_safety() != Some(Safety::Safe));
                }
                ErrorCounter::Errors(_) | ErrorCounter::Warnings(_) => {}
            }

            let before = self.errors_before.get(&key).map_or_default(Vec::as_slice);
            let Some(new_error) = find_new_error(before, &after) else { continue };

            // Code that is checked for the first time has errors that are not new.
            let is_uncovered = self.repaired_units.contains(&key.unit)
                && after.iter().all(|error| {
                    error.diagnostic.as_ref().is_some_and(|found| !is_syntax_error(found))
                });
            if is_uncovered || self.is_revealed(&key) || self.is_resumed(&key, project) {
                continue;
            }

            let UnitCounter { unit, counter } = key;
            let increased = IncreasedCounter {
                counter,
                count: after.len(),
                new_error: new_error.describe(project),
            };
            regressions.by_unit.entry(unit).or_default().push(increased);
        }
        regressions
    }

    /// Checks whether a counter belongs to a file whose syntax was invalid or legacy before the round. Repairing that
    /// brings other errors to light, so only their total has to stay the same.
    fn is_revealed(&self, UnitCounter { unit, counter }: &UnitCounter) -> bool {
        let ErrorCounter::LintInFile(path, _) = counter else { return false };

        let total = UnitCounter { unit: unit.clone(), counter: ErrorCounter::File(path.clone()) };
        self.errors_before.get(&total).into_iter().flatten().any(|error| {
            error.diagnostic.as_ref().is_none_or(|diagnostic| {
                is_syntax_error(diagnostic) || diagnostic.lint == legacy_syntax::NAME
            })
        })
    }

    /// Checks for the counter of a lint that was suspended before the round, and no longer is.
    fn is_resumed(&self, UnitCounter { unit, counter }: &UnitCounter, project: &Project) -> bool {
        self.suspended_lints.get(unit).is_some_and(|(lint, analyzer)| {
            *counter == ErrorCounter::Errors(lint)
                && analyzer.suspended_lint(unit, project.workspace.files()).is_none()
        })
    }

    /// Returns the units whose unsafe fixes may have caused regressions in other units.
    pub(super) fn fixed_dependencies(
        &self,
        regressions: &RoundRegressions,
        files: Files<'_>,
    ) -> HashSet<&Path> {
        let Some(UnsafeFixes { units_by_file, graph }) = &self.unsafe_fixes else {
            return HashSet::default();
        };

        let fixed_files = units_by_file.keys().map(PathBuf::as_path);
        let suspects = graph.files_affecting(regressions.by_unit.keys(), fixed_files, files);
        suspects.into_iter().map(|path| &*units_by_file[path]).collect()
    }
}

impl RoundRegressions {
    /// Checks whether a fixed file, or the unit that it had before, has more errors.
    pub(super) fn may_be_due_to(&self, pending: &PendingFile, project: &Project) -> bool {
        let Some(counters) = self.by_unit.get(&pending.unit) else { return false };

        counters.iter().any(|increased| match &increased.counter {
            ErrorCounter::File(path) | ErrorCounter::LintInFile(path, _) => {
                **path == *project.files[pending.file].key
            }
            ErrorCounter::Errors(_) => true,
            // A safe fix can only reveal such a warning. An unsafe fix can cause it, as with a name of the wrong type.
            ErrorCounter::Warnings(_) => pending.has_unsafe_fix,
        })
    }

    /// Describes a new error, preferably in `unit`.
    pub(super) fn describe_new_error(&self, unit: &Path) -> String {
        let counters = self.by_unit.get(unit).or_else(|| self.by_unit.values().next());
        match counters.and_then(|counters| counters.first()) {
            Some(increased) => increased.new_error.clone(),
            None => String::new(),
        }
    }

    /// Checks whether any of its counters is lower in the regressions that were found `later`.
    pub(super) fn is_reduced_in(&self, later: &Self) -> bool {
        self.by_unit.iter().any(|(unit, counters)| {
            let remaining = later.by_unit.get(unit).map_or_default(Vec::as_slice);
            counters.iter().any(|old| {
                !remaining.iter().any(|new| new.counter == old.counter && new.count >= old.count)
            })
        })
    }

    pub(super) fn has_unit(&self, unit: &Path) -> bool {
        self.by_unit.contains_key(unit)
    }
}

impl CountedError {
    fn message(&self) -> Option<&str> {
        Some(&self.diagnostic.as_ref()?.message)
    }

    fn fix_safety(&self) -> Option<Safety> {
        Some(self.diagnostic.as_ref()?.fix.as_ref()?.safety)
    }

    /// Returns the message without secrets, and the file. There is no line, since the text is never written.
    fn describe(&self, project: &Project) -> String {
        let files = project.workspace.files();
        let path = files.shown(&self.file).with_slashes();
        let Some(mut diagnostic) = self.diagnostic.clone() else {
            return format!("`{path}` cannot be checked");
        };

        let text = files.text(&self.file).unwrap_or_default();
        let secrets = files.get::<FileSecrets>(&self.file);
        Redactor::new(&self.file, &text, &secrets.hidden, files).redact(&mut diagnostic);
        format!("{} (in `{path}`)", diagnostic.message)
    }
}

/// Adds the unit of a fixed file to the watched `units`.
fn watch_unit_of(file: &ProjectFile, units: &mut WatchedUnits, files: Files<'_>) {
    let members = units.entry(file.unit_or_self().to_owned()).or_default();

    let is_new = members.insert(file.key.to_path_buf());
    if is_new
        && let Some(analyzer) = analyzers::analyzer_for(&file.key, files)
        && let Some(unit) = file.unit()
    {
        members.extend(analyzer.members(unit, files));
    }
}

/// Adds the units that the unsafe fixes of some files can break to the watched `units`.
fn watch_dependents(
    units_by_file: BTreeMap<PathBuf, PathBuf>,
    units: &mut WatchedUnits,
    files: Files<'_>,
) -> UnsafeFixes {
    let fixed_files: Vec<&Path> = units_by_file.keys().map(PathBuf::as_path).collect();
    let graph = UnitGraph::new(&fixed_files, files);

    for unit in graph.units_affected_by(&fixed_files, files) {
        units.entry(unit.path.clone()).or_default().extend(unit.members.iter().cloned());
    }
    UnsafeFixes { units_by_file, graph }
}

/// Returns an error that a counter has gained, if it has more errors `after` a round than `before`.
fn find_new_error<'a>(
    before: &[CountedError],
    after: &'a [CountedError],
) -> Option<&'a CountedError> {
    if after.len() <= before.len() {
        return None;
    }

    let old_messages: HashSet<_> = before.iter().map(CountedError::message).collect();
    after.iter().find(|error| !old_messages.contains(&error.message())).or(after.last())
}

fn count_errors(units: &WatchedUnits, project: &Project) -> ErrorCounts {
    let mut members = Vec::new();
    for (unit, paths) in units {
        members.extend(paths.iter().map(|member| (unit, member)));
    }
    let errors_by_member =
        project.map_in_parallel(&members, |(_, member)| errors_in_file(member, project));

    let mut counts = ErrorCounts::new();
    for ((unit, _), errors) in members.into_iter().zip(errors_by_member) {
        for (counter, error) in errors {
            counts.entry(UnitCounter { unit: unit.clone(), counter }).or_default().push(error);
        }
    }
    counts
}

/// Returns each error of a file with its counter.
fn errors_in_file(path: &Path, project: &Project) -> Vec<(ErrorCounter, CountedError)> {
    let file_counter = || ErrorCounter::File(path.to_owned());
    let error = |diagnostic| CountedError { file: path.to_owned(), diagnostic };

    let files = project.workspace.files();
    let Ok(checked) = Problem::catch(path, || files.get::<CheckedFile>(path)) else {
        return vec![(file_counter(), error(None))];
    };

    let mut errors = Vec::new();
    for diagnostic in checked.own_diagnostics() {
        if is_error(diagnostic) && !diagnostic.assumptions.intersects(checked.refuted) {
            let lint_counter = ErrorCounter::LintInFile(path.to_owned(), diagnostic.lint);
            for counter in [file_counter(), lint_counter] {
                errors.push((counter, error(Some(diagnostic.clone()))));
            }
        }
    }
    if checked.skip_cause.is_some() {
        errors.push((file_counter(), error(None)));
    }

    // Rootform has no inputs. Its warnings are about dialects, which a fixed reference only makes known.
    let counts_warnings = checked.file_check.report.file_type.semantics() != Semantics::Rootform;
    for diagnostic in &checked.from_unit {
        let Some(lint) = diagnostic.declaration() else { continue };
        if !lint.is_guarded() {
            continue;
        }

        let counter = match diagnostic.severity {
            Severity::Error if lint.finds_errors() => ErrorCounter::Errors(lint.name),
            _ if counts_warnings => ErrorCounter::Warnings(lint.name),
            _ => continue,
        };
        errors.push((counter, error(Some(diagnostic.clone()))));
    }
    errors
}
