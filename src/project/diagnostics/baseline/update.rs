//! Compares the last check with the baselines, and writes baselines that record it.

use super::Baselines;
use super::keys::{compute_keys, match_entries, superseded_keys};
use crate::db::Files;
use crate::diagnostic::Level;
use crate::project::Project;
use crate::project::diagnostics::FixTexts;
use crate::project::diagnostics::coverage::LintCoverage;
use crate::project::discovery::BASELINE_FILE;
use crate::project::file::{CheckState, FilePurpose, ProjectFile};
use crate::project::stored_baseline::{
    Baseline, BaselineKey, BaselineStatus, EntryPairing, pair_entries,
};
use crate::source::describe_io_error;
use crate::source::temp_file::write_whole;
use crate::text::PathText;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The result of comparing the last check with the baselines.
#[derive(Default)]
pub(crate) struct BaselineUpdate {
    /// The number of diagnostics with an entry.
    pub(crate) hidden: usize,
    /// The baselines that record the last check, by their roots.
    baselines: BTreeMap<PathBuf, (Baseline, BaselineChanges)>,
}

/// How a baseline that records the last check differs from the stored one.
#[derive(Clone, Copy, Default)]
pub(crate) struct BaselineChanges {
    /// The number of entries for diagnostics that weren't hidden before.
    pub(crate) added: usize,
    pub(crate) added_errors: usize,
    /// The number of entries whose diagnostic no longer exists.
    pub(crate) removed: usize,
}

/// The result of comparing the last check of one file with its entries.
#[derive(Default)]
struct FileComparison<'a> {
    /// The keys of its diagnostics; `None` for a syntax error.
    keys: Vec<Option<BaselineKey>>,
    /// The entries without a diagnostic.
    unmatched: Vec<&'a BaselineKey>,
    /// The number of entries that hide a diagnostic.
    hidden: usize,
    /// The level of each diagnostic that needs a new entry.
    new_levels: Vec<Level>,
}

impl BaselineUpdate {
    /// Compares the last check of a project with its baselines. An entry is only fixed if the check could have
    /// found its diagnostic.
    pub(crate) fn new(project: &Project) -> Self {
        let baselines = &project.baselines;
        if baselines.by_root.is_empty() {
            return Self::default();
        }

        let mut update = Self::without_removed_files(baselines, project);
        let comparisons = project.map_in_parallel(&project.files, |file| {
            compare_file(file, baselines.entries_for(&file.key), project)
        });

        for (file, comparison) in project.files.iter().zip(comparisons) {
            let Some(baseline) = baselines.for_file(&file.key) else { continue };
            if matches!(file.state, CheckState::Unchecked | CheckState::Failed) {
                continue;
            }
            update.hidden += comparison.hidden;

            let (new_baseline, changes) =
                update.baselines.entry(baseline.root.to_owned()).or_default();
            changes.added += comparison.new_levels.len();
            changes.added_errors +=
                comparison.new_levels.iter().filter(|level| **level == Level::Deny).count();

            let mut entries: Vec<BaselineKey> = comparison.keys.into_iter().flatten().collect();
            for entry in comparison.unmatched {
                if could_find(&entry.lint, file, project) {
                    changes.removed += 1;
                } else {
                    entries.push(entry.clone());
                }
            }
            new_baseline.files.insert(baseline.name, entries);
        }
        update
    }

    /// Starts with copies of the baselines. The entries of files that were removed from a searched directory are
    /// left out, and count as fixed.
    fn without_removed_files(baselines: &Baselines, project: &Project) -> Self {
        let mut update = Self::default();
        for (root, baseline) in &baselines.by_root {
            let (copy, changes) = update.baselines.entry(root.clone()).or_default();
            for (name, entries) in &baseline.files {
                let path = root.join(name);
                if project.scope.is_searched(&path) && matches!(path.try_exists(), Ok(false)) {
                    changes.removed += entries.len();
                } else {
                    copy.files.insert(name.clone(), entries.clone());
                }
            }
        }
        update
    }

    /// Returns the number of entries whose diagnostic no longer exists.
    pub(crate) fn fixed(&self) -> usize {
        self.baselines.values().map(|(_, changes)| changes.removed).sum()
    }

    /// Writes the baselines that record the last check. Returns the path and the changes, or the error, for each.
    pub(crate) fn write(self, files: Files<'_>) -> Vec<Result<(PathBuf, BaselineChanges), String>> {
        self.baselines
            .into_iter()
            .map(|(root, (baseline, changes))| {
                Ok((write_baseline(baseline, &root, files)?, changes))
            })
            .collect()
    }
}

/// Compares the last check of a file with its `entries`.
fn compare_file<'a>(
    file: &ProjectFile,
    entries: &'a [BaselineKey],
    project: &Project,
) -> FileComparison<'a> {
    let Some(results) = project.redacted_diagnostics(file, FixTexts::WithoutSecrets) else {
        return FileComparison { unmatched: Vec::from_iter(entries), ..FileComparison::default() };
    };

    let mut keys = compute_keys(file.checked(), &results, file.secret_values());
    let pairing = match_entries(entries, &keys, file, &results);
    let mut hidden =
        pairing.statuses.iter().filter(|status| **status == BaselineStatus::Known).count();

    let mut new_levels = Vec::new();
    for (index, (level, _)) in results.diagnostics.iter().enumerate() {
        if keys[index].is_some() && pairing.statuses[index] != BaselineStatus::Known {
            new_levels.push(*level);
        }
    }

    // An entry for a superseded diagnostic still hides something, but no new entry is written for one.
    let superseded = match file.checked() {
        Some(checked) => superseded_keys(checked.superseded(), checked),
        None => Vec::new(),
    };
    let EntryPairing { unmatched, statuses } = pair_entries(pairing.unmatched, &superseded);
    for (key, status) in superseded.into_iter().zip(statuses) {
        if status == BaselineStatus::Known {
            hidden += 1;
            keys.push(key);
        }
    }
    FileComparison { keys, unmatched, hidden, new_levels }
}

/// Checks whether the last check would have reported each diagnostic of `lint` in a file.
fn could_find(lint: &str, file: &ProjectFile, project: &Project) -> bool {
    let Some(checked) = file.checked() else { return false };

    // Standard input is not the text that the entries are about.
    project.is_on_disk()
        && !matches!(file.purpose, FilePurpose::Affected(_))
        && project.workspace.files().text(&file.key).is_some()
        && checked.file_check.settings.reports(lint)
        && LintCoverage::of(file, project).is_conclusive(lint)
}

/// Writes the baseline of the repository at `root`. Returns its path as it is shown, or the message of the error.
fn write_baseline(baseline: Baseline, root: &Path, files: Files<'_>) -> Result<PathBuf, String> {
    let path = root.join(BASELINE_FILE);
    let shown_path = files.shown_with_dots(&path);
    let text = baseline.into_text();

    let overwrite = true;
    match write_whole(&path, overwrite, |file| file.write_all(text.as_bytes())) {
        Ok(()) => Ok(shown_path),
        Err(error) => Err(format!(
            "cannot write `{}`: {}",
            shown_path.with_slashes(),
            describe_io_error(&error)
        )),
    }
}
