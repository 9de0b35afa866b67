//! The guard of fixes: it finds the errors that a round of fixes has caused, by counting them before and after it.
//!
//! It reads the results of the checks before anything is filtered, and also those of files outside of the run. So
//! no selection of lints or files, no level, no suppression and no baseline hides an error from it.

use super::affected::Graph;
use super::checked::CheckedFile;
use super::file::File;
use super::{Problem, Project, analyzers};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::Semantics;
use crate::lint::{is_error, is_of_error_lint};
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// A file that a round of fixes changes.
pub(super) struct ChangedFile<'a> {
    pub(super) file: &'a File,
    pub(super) has_unsafe_fix: bool,
}

/// The units that a round of fixes can break, with their errors before it.
pub(super) struct Guard {
    /// The units by their paths. A file without a unit stands for itself.
    units: BTreeMap<PathBuf, WatchedUnit>,
    before: Counts,
}

#[derive(Default)]
struct WatchedUnit {
    members: HashSet<PathBuf>,
    /// The other units whose unsafe fixes can break it, such as the modules that it calls.
    suspects: Vec<PathBuf>,
}

/// The diagnostics that are counted together.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Counter {
    /// The errors that a file has on its own. A file whose check fails, or that is skipped, has an additional one.
    File(PathBuf),
    /// The errors of one lint that depend on the whole unit.
    Errors(&'static str),
    /// The same for errors that only some inputs or versions have, and that are therefore warnings.
    Warnings(&'static str),
}

/// The numbers of diagnostics, by the path of their unit.
type Counts = HashMap<(PathBuf, Counter), usize>;

/// The counters that have increased, each with the path of its unit.
pub(super) struct Regressions(HashMap<PathBuf, Vec<Counter>>);

impl Guard {
    /// Counts the errors before the `changed` files get their new texts.
    pub(super) fn new(changed: &[ChangedFile<'_>], project: &Project) -> Self {
        let files = project.workspace.files();
        let mut units: BTreeMap<PathBuf, WatchedUnit> = BTreeMap::new();
        let mut with_unsafe_fixes: BTreeMap<&Path, Vec<&Path>> = BTreeMap::new();

        for ChangedFile { file, has_unsafe_fix } in changed {
            let watched = units.entry(file.unit_or_self().to_owned()).or_default();
            if watched.members.insert(file.key.to_path_buf())
                && let Some((analyzer, unit)) = analyzers::of(&file.key, files).zip(file.unit())
            {
                watched.members.extend(analyzer.members(unit, files));
            }
            if *has_unsafe_fix {
                with_unsafe_fixes.entry(file.unit_or_self()).or_default().push(&file.key);
            }
        }

        // A safe fix keeps the meaning, so it needs no search for the units that depend on its own.
        let all: Vec<&Path> = with_unsafe_fixes.values().flatten().copied().collect();
        let graph = LazyCell::new(|| Graph::new(&all, files));
        for (suspect, paths) in &with_unsafe_fixes {
            for unit in graph.affected_by(paths, files) {
                let watched = units.entry(unit.path.clone()).or_default();
                if unit.members.first().is_some_and(|first| !watched.members.contains(first)) {
                    watched.members.extend(unit.members.iter().cloned());
                }
                watched.suspects.push(suspect.to_path_buf());
            }
        }

        let before = count(&units, project);
        Self { units, before }
    }

    /// Compares the current errors with those before the round.
    pub(super) fn regressions(&self, project: &Project) -> Regressions {
        let mut regressions = Regressions(HashMap::default());
        for (key, count) in count(&self.units, project) {
            if count > self.before.get(&key).copied().unwrap_or(0) {
                regressions.0.entry(key.0).or_default().push(key.1);
            }
        }
        regressions
    }

    /// Returns the units whose unsafe fixes may have caused regressions in other units.
    pub(super) fn suspects(&self, regressions: &Regressions) -> HashSet<&Path> {
        let broken = regressions.0.keys().map(|unit| &self.units[unit]);
        broken.flat_map(|unit| &unit.suspects).map(PathBuf::as_path).collect()
    }
}

impl Regressions {
    /// Checks whether a changed file, or the `unit` that it had before, has more errors.
    pub(super) fn blame(&self, unit: &Path, changed: &ChangedFile<'_>) -> bool {
        self.0.get(unit).into_iter().flatten().any(|counter| match counter {
            Counter::File(path) => **path == *changed.file.key,
            Counter::Errors(_) => true,
            // A safe fix can only reveal such a warning. An unsafe one can cause it, as with a name of the wrong type.
            Counter::Warnings(_) => changed.has_unsafe_fix,
        })
    }

    pub(super) fn has_unit(&self, unit: &Path) -> bool {
        self.0.contains_key(unit)
    }
}

fn count(units: &BTreeMap<PathBuf, WatchedUnit>, project: &Project) -> Counts {
    let mut members = Vec::new();
    for (unit, watched) in units {
        members.extend(watched.members.iter().map(|member| (unit, member)));
    }
    let found = project.map(&members, |(_, member)| counters_of(member, project));

    let mut counts = Counts::default();
    for ((unit, _), counters) in members.into_iter().zip(found) {
        for counter in counters {
            *counts.entry((unit.clone(), counter)).or_default() += 1;
        }
    }
    counts
}

/// Returns a counter for each error of a file.
fn counters_of(path: &Path, project: &Project) -> Vec<Counter> {
    let own = || Counter::File(path.to_owned());
    let Ok(checked) = Problem::catch(path, || project.workspace.files().get::<CheckedFile>(path))
    else {
        return vec![own()];
    };

    let holds = |found: &&Diagnostic| is_error(found) && !found.assumptions.meet(checked.refuted);
    let mut counters: Vec<_> =
        checked.linted.report.diagnostics.iter().filter(holds).map(|_| own()).collect();
    counters.extend(checked.skip_cause.map(|_| own()));

    // Rootform has no inputs. Its warnings are about dialects, which a fixed reference only makes known.
    let counts_warnings = checked.linted.report.file_type.semantics() != Semantics::Rootform;
    for found in checked.from_unit.iter().filter(|found| is_of_error_lint(found)) {
        match found.severity() {
            Severity::Error => counters.push(Counter::Errors(found.lint)),
            Severity::Warning if counts_warnings => counters.push(Counter::Warnings(found.lint)),
            Severity::Warning => {}
        }
    }
    counters
}
