//! The guard of fixes: it finds the errors that a round of fixes has caused, by counting them before and after it.
//!
//! It reads the results of the checks before anything is filtered, and also those of files outside of the run. So
//! no selection of lints or files, no level, no suppression and no baseline hides an error from it.

use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::Semantics;
use crate::lint::{is_error, is_of_error_lint};
use crate::project::check::results::CheckedFile;
use crate::project::file::File;
use crate::project::graph::Dependents;
use crate::project::secrets::{Redactor, Secrets};
use crate::project::{Problem, Project, analyzers};
use foldhash::HashSet;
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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Counter {
    /// The errors that a file has on its own. A file whose check fails, or that is skipped, has an additional one.
    File(PathBuf),
    /// The errors of one lint that depend on the whole unit.
    Errors(&'static str),
    /// The same for errors that only some inputs or versions have, and that are therefore warnings.
    Warnings(&'static str),
}

/// An error that is counted.
struct Counted {
    file: PathBuf,
    /// It is `None` if the file could not be checked.
    diagnostic: Option<FullDiagnostic>,
}

/// The errors, by the path of their unit.
type Counts = BTreeMap<(PathBuf, Counter), Vec<Counted>>;

/// The counters that have increased, by the paths of their units. Each comes with the description of a new error.
#[derive(Clone)]
pub(super) struct Regressions(BTreeMap<PathBuf, Vec<(Counter, String)>>);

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
        let graph = LazyCell::new(|| Dependents::new(&all, files));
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
        let mut regressions = Regressions(BTreeMap::new());
        for (key, after) in count(&self.units, project) {
            let before = self.before.get(&key).map_or(&[][..], Vec::as_slice);
            if after.len() > before.len() {
                let known: HashSet<_> = before.iter().map(Counted::message).collect();
                let unknown = after.iter().find(|error| !known.contains(&error.message()));
                let new = unknown.unwrap_or(&after[after.len() - 1]);
                regressions.0.entry(key.0).or_default().push((key.1, new.describe(project)));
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
        self.0.get(unit).into_iter().flatten().any(|(counter, _)| match counter {
            Counter::File(path) => **path == *changed.file.key,
            Counter::Errors(_) => true,
            // A safe fix can only reveal such a warning. An unsafe one can cause it, as with a name of the wrong type.
            Counter::Warnings(_) => changed.has_unsafe_fix,
        })
    }

    /// Describes a new error, if possible one in `unit`.
    pub(super) fn example(&self, unit: &Path) -> String {
        let mut all = self.0.get(unit).into_iter().chain(self.0.values()).flatten();
        all.next().map(|(_, error)| error.clone()).unwrap_or_default()
    }

    pub(super) fn has_unit(&self, unit: &Path) -> bool {
        self.0.contains_key(unit)
    }
}

impl Counted {
    fn message(&self) -> Option<&str> {
        Some(&self.diagnostic.as_ref()?.message)
    }

    /// Returns the message without secrets, and the file. The lines are those of a text that is never written.
    fn describe(&self, project: &Project) -> String {
        let files = project.workspace.files();
        let path = files.shown(&self.file).display();
        let Some(mut diagnostic) = self.diagnostic.clone() else {
            return format!("`{path}` cannot be checked");
        };

        let text = files.text(&self.file).unwrap_or_default();
        Redactor::new(&self.file, &text, &files.get::<Secrets>(&self.file).hidden, files)
            .redact(&mut diagnostic);
        format!("{} (in `{path}`)", diagnostic.message)
    }
}

fn count(units: &BTreeMap<PathBuf, WatchedUnit>, project: &Project) -> Counts {
    let mut members = Vec::new();
    for (unit, watched) in units {
        members.extend(watched.members.iter().map(|member| (unit, member)));
    }
    let found = project.map(&members, |(_, member)| counters_of(member, project));

    let mut counts = Counts::default();
    for ((unit, member), counters) in members.into_iter().zip(found) {
        for (counter, diagnostic) in counters {
            let counted = Counted { file: member.clone(), diagnostic };
            counts.entry((unit.clone(), counter)).or_default().push(counted);
        }
    }
    counts
}

/// Returns each error of a file with its counter.
fn counters_of(path: &Path, project: &Project) -> Vec<(Counter, Option<FullDiagnostic>)> {
    let own = || Counter::File(path.to_owned());
    let Ok(checked) = Problem::catch(path, || project.workspace.files().get::<CheckedFile>(path))
    else {
        return vec![(own(), None)];
    };

    let holds = |found: &&Diagnostic| is_error(found) && !found.assumptions.meet(checked.refuted);
    let mut counters: Vec<_> = checked
        .linted
        .report
        .diagnostics
        .iter()
        .filter(holds)
        .map(|found| (own(), Some(found.clone().into())))
        .collect();
    counters.extend(checked.skip_cause.map(|_| (own(), None)));

    // Rootform has no inputs. Its warnings are about dialects, which a fixed reference only makes known.
    let counts_warnings = checked.linted.report.file_type.semantics() != Semantics::Rootform;
    for found in checked.from_unit.iter().filter(|found| is_of_error_lint(found)) {
        let counter = match found.severity() {
            Severity::Error => Counter::Errors(found.lint),
            Severity::Warning if counts_warnings => Counter::Warnings(found.lint),
            Severity::Warning => continue,
        };
        counters.push((counter, Some(found.clone())));
    }
    counters
}
