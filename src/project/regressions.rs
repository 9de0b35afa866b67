//! Detects errors that a round of fixes has caused, by counting them before and after it.

use super::file::File;
use std::collections::{HashMap, HashSet};
use std::path::PathBuf;

/// Numbers of diagnostics, by the path of their unit and their lint.
type CountsByUnit = HashMap<(PathBuf, &'static str), usize>;

/// The numbers of errors in all files of a project.
pub(super) struct ErrorCounts {
    /// The errors that each file has on its own, by its index.
    files: Vec<usize>,
    /// The errors that depend on the whole unit.
    units: CountsByUnit,
    /// The warnings about wrong types. A fix can suggest a similar name that has a different type.
    type_warnings: CountsByUnit,
}

impl ErrorCounts {
    /// Counts the errors of the last check.
    pub(super) fn of(files: &[File]) -> Self {
        let mut units = HashMap::new();
        let mut type_warnings = HashMap::new();
        for file in files {
            if let Some(unit) = file.unit() {
                for lint in file.type_warning_lints() {
                    *type_warnings.entry((unit.to_owned(), lint)).or_default() += 1;
                }
            }

            let unit = file.unit().unwrap_or(&file.key);
            for error in file.unit_errors() {
                *units.entry((unit.to_owned(), error.lint)).or_default() += 1;
            }
        }

        let files = files.iter().map(|file| file.single_file_errors().count()).collect();
        Self { files, units, type_warnings }
    }
}

/// The files and units in which a number of [`ErrorCounts`] has increased.
pub(super) struct Regressions {
    files: HashSet<usize>,
    units: HashSet<PathBuf>,
    type_warnings: HashSet<PathBuf>,
}

impl Regressions {
    pub(super) fn between(before: &ErrorCounts, after: &ErrorCounts) -> Self {
        Self {
            files: (0..before.files.len())
                .filter(|&at| after.files[at] > before.files[at])
                .collect(),
            units: units_with_more(&before.units, &after.units),
            type_warnings: units_with_more(&before.type_warnings, &after.type_warnings),
        }
    }

    /// Checks whether `file`, which has the index `at`, or its unit has more errors. A file that is now
    /// skipped, or whose check has failed, counts too.
    pub(super) fn has_new_errors(&self, at: usize, file: &File) -> bool {
        file.checked().is_none()
            || self.files.contains(&at)
            || file.unit().is_some_and(|unit| self.units.contains(unit))
    }

    /// Checks whether the unit of `file` has more warnings about wrong types.
    pub(super) fn has_new_type_warnings(&self, file: &File) -> bool {
        file.unit().is_some_and(|unit| self.type_warnings.contains(unit))
    }
}

/// Returns the units that have more diagnostics of any one lint than `before`.
fn units_with_more(before: &CountsByUnit, after: &CountsByUnit) -> HashSet<PathBuf> {
    let increased = after.iter().filter(|(key, count)| *count > before.get(key).unwrap_or(&0));
    increased.map(|((unit, _), _)| unit.clone()).collect()
}
