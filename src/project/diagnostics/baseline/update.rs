//! Compares the last check with a baseline, and computes the baseline that records it.

use super::keys::{compute_keys, match_entries, superseded_keys};
use crate::diagnostic::Level;
use crate::project::Project;
use crate::project::diagnostics::FixTexts;
use crate::project::diagnostics::coverage::LintCoverage;
use crate::project::file::{CheckState, FileDiagnostics, FilePurpose, ProjectFile};
use crate::project::stored_baseline::{
    Baseline, BaselineKey, BaselineStatus, EntryPairing, pair_entries,
};
use std::iter::zip;
use std::path::Path;

/// The result of comparing the last check with a baseline.
#[derive(Default)]
pub(super) struct BaselineUpdate {
    /// The number of diagnostics with an entry.
    pub(super) hidden: usize,
    /// The baseline that records the last check.
    pub(super) baseline: Baseline,
    pub(super) changes: BaselineChanges,
}

/// How a new baseline differs from the stored one.
#[derive(Clone, Copy, Default)]
pub(crate) struct BaselineChanges {
    /// The number of entries for diagnostics that weren't hidden before.
    pub(crate) added: usize,
    pub(crate) added_errors: usize,
    /// The number of entries whose diagnostic no longer exists.
    pub(crate) removed: usize,
    /// The number of entries that have lost some of their subjects, runs, or instances.
    pub(crate) shrunk: usize,
    /// The number of entries that look fixed, but stay because their unit has new diagnostics.
    pub(crate) skipped: usize,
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
    /// Compares the last check of a project with the `stored` baseline at `root`. An entry is only fixed if the check
    /// could have found its diagnostic.
    pub(super) fn new(root: &Path, stored: &Baseline, project: &Project) -> Self {
        let files = checked_files(root, project);
        let comparisons = project.map_in_parallel(&files, |(file, name)| {
            compare_file(file, stored.entries(name), project)
        });

        let mut update = Self::without_removed_files(root, stored, project);
        for ((file, name), comparison) in files.into_iter().zip(comparisons) {
            update.hidden += comparison.hidden;
            update.changes.added += comparison.new_levels.len();
            update.changes.added_errors +=
                comparison.new_levels.iter().filter(|level| **level == Level::Deny).count();

            let mut entries: Vec<BaselineKey> = comparison.keys.into_iter().flatten().collect();
            for entry in comparison.unmatched {
                if could_find(&entry.lint, file, project) {
                    update.changes.removed += 1;
                } else {
                    entries.push(entry.clone());
                }
            }
            update.baseline.files.insert(name, entries);
        }
        update
    }

    /// Starts with a copy of the `stored` baseline. The entries of files that were removed from a searched directory
    /// are left out, and count as fixed.
    fn without_removed_files(root: &Path, stored: &Baseline, project: &Project) -> Self {
        let mut update = Self::default();
        for (name, entries) in &stored.files {
            if is_removed(&root.join(name), project) {
                update.changes.removed += entries.len();
            } else {
                update.baseline.files.insert(name.clone(), entries.clone());
            }
        }
        update
    }
}

/// Returns the checked files that belong to the baseline at `root`, each with its name there.
pub(super) fn checked_files<'p>(
    root: &Path,
    project: &'p Project,
) -> Vec<(&'p ProjectFile, String)> {
    let mut files = Vec::new();
    for file in project.files.iter() {
        // A baseline is committed, so it must not describe a file that isn't.
        if !file.is_ignored()
            && !matches!(file.state, CheckState::Unchecked | CheckState::Failed)
            && let Some((nearest_root, _, name)) = project.baselines.nearest(&file.key)
            && nearest_root == root
        {
            files.push((file, name));
        }
    }
    files
}

/// Checks whether the file at `path` is missing from a searched directory.
pub(super) fn is_removed(path: &Path, project: &Project) -> bool {
    project.scope.is_searched(path) && matches!(path.try_exists(), Ok(false))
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
    let pairing = match_entries(entries, &keys, file, &results, project.workspace.files()).pairing;
    let mut hidden =
        pairing.statuses.iter().filter(|status| **status == BaselineStatus::Known).count();

    let mut new_levels = Vec::new();
    for (index, (level, _)) in results.diagnostics.iter().enumerate() {
        if keys[index].is_some() && pairing.statuses[index] != BaselineStatus::Known {
            new_levels.push(*level);
        }
    }

    keep_complete_entries(&mut keys, entries, file, &results, project);

    // An entry for a superseded diagnostic still hides something, but no new entry is written for one.
    let superseded = match file.checked() {
        Some(checked) => superseded_keys(checked.superseded(), checked),
        None => Vec::new(),
    };
    let EntryPairing { unmatched, statuses, .. } = pair_entries(pairing.unmatched, &superseded);
    for (key, status) in superseded.into_iter().zip(statuses) {
        if status == BaselineStatus::Known {
            hidden += 1;
            keys.push(key);
        }
    }
    FileComparison { keys, unmatched, hidden, new_levels }
}

/// Replaces the `keys` that end at a secret with the stored `entries` for the whole source, if the check was
/// inconclusive. A broken module makes all its inputs secret, but only until it's repaired.
fn keep_complete_entries(
    keys: &mut [Option<BaselineKey>],
    entries: &[BaselineKey],
    file: &ProjectFile,
    results: &FileDiagnostics<'_>,
    project: &Project,
) {
    if entries.is_empty() || file.secret_values().is_empty() {
        return;
    }

    for (key, complete) in zip(keys, compute_keys(file.checked(), results, &[])) {
        let Some(complete) = complete.filter(|complete| Some(complete) != key.as_ref()) else {
            continue;
        };
        if let Some(entry) = entries.iter().find(|entry| entry.has_source_of(&complete))
            && !could_find(&entry.lint, file, project)
        {
            *key = Some(entry.clone());
        }
    }
}

/// Checks whether the last check would have reported each diagnostic of `lint` in a file.
pub(super) fn could_find(lint: &str, file: &ProjectFile, project: &Project) -> bool {
    let Some(checked) = file.checked() else { return false };

    // Standard input is not the text that the entries are about.
    project.is_on_disk()
        && !matches!(file.purpose, FilePurpose::Affected(_))
        && project.workspace.files().text(&file.key).is_some()
        && checked.file_check.settings.reports(lint)
        && LintCoverage::of(file, project).is_conclusive(lint)
}
