//! Computes a baseline without what has been fixed. Unlike an [update](super::update), it never records anything.

use super::keys::{EntryMatches, compute_keys, match_entries, superseded_keys};
use super::update::{BaselineChanges, checked_files, could_find, is_removed};
use crate::db::{ParsedFile, parent};
use crate::project::Project;
use crate::project::diagnostics::FixTexts;
use crate::project::file::ProjectFile;
use crate::project::stored_baseline::{Baseline, BaselineKey, pair_entries};
use foldhash::HashSet;
use std::iter::zip;
use std::path::Path;

/// Returns the `stored` baseline at `root` without the failures that the last check shows to be fixed.
///
/// A unit with a new diagnostic keeps all its entries. The new mistake may keep `rf` from seeing the old ones, or may be
/// an old one under another name. For the same reason, an entry stays if one of its callers has a new diagnostic.
pub(super) fn prune(
    root: &Path,
    stored: &Baseline,
    project: &Project,
) -> (Baseline, BaselineChanges) {
    let files = checked_files(root, project);
    let has_news = project.map_in_parallel(&files, |(file, _)| {
        let results = project.new_diagnostics(file, FixTexts::WithoutSecrets);
        results.is_some_and(|results| !results.diagnostics.is_empty())
    });
    let files_with_news = || zip(&files, &has_news).filter(|(_, has_news)| **has_news);
    let skipped_units: HashSet<&Path> =
        files_with_news().map(|((file, _), _)| file.unit_or_self()).collect();

    // A removed file has no unit anymore.
    let skipped_directories: HashSet<&Path> =
        files_with_news().map(|((file, _), _)| parent(&file.key)).collect();

    let mut baseline = Baseline { files: stored.files.clone() };
    let mut changes = BaselineChanges::default();
    for (name, entries) in &stored.files {
        let path = root.join(name);
        if !is_removed(&path, project) {
            continue;
        }

        if skipped_directories.contains(parent(&path)) {
            changes.skipped += entries.len();
        } else {
            changes.removed += entries.len();
            baseline.files.remove(name);
        }
    }

    let outcomes = project
        .map_in_parallel(&files, |(file, name)| prune_file(file, stored.entries(name), project));
    for ((file, name), mut outcomes) in zip(&files, outcomes) {
        let is_unit_skipped = skipped_units.contains(file.unit_or_self());
        for (entry, rest) in
            outcomes.iter_mut().filter(|(entry, rest)| rest.as_ref() != Some(entry))
        {
            let has_broken_caller =
                || files_with_news().any(|((caller, _), _)| may_be_in_runs(caller, entry, project));
            if is_unit_skipped || has_broken_caller() {
                changes.skipped += 1;
                *rest = Some((*entry).clone());
            }
        }

        let touched = outcomes.iter().filter(|(entry, rest)| rest.as_ref() != Some(entry)).count();

        let kept: Vec<BaselineKey> = outcomes.into_iter().filter_map(|(_, rest)| rest).collect();
        let removed = stored.entries(name).len() - kept.len();
        changes.removed += removed;
        changes.shrunk += touched - removed;
        baseline.files.insert(name.clone(), kept);
    }
    (baseline, changes)
}

/// Checks whether a `file` may take part in one of the runs that an `entry` has recorded: it's in the directory of the
/// run's root module or unit, or it has one of the run's calls.
fn may_be_in_runs(file: &ProjectFile, entry: &BaselineKey, project: &Project) -> bool {
    let files = project.workspace.files();
    let directory = parent(&file.key);
    let repository = files.repository(directory);

    let parsed = files.get::<ParsedFile>(&file.key);
    let has_call = |name: &str| {
        let mut calls =
            parsed.document().into_iter().flat_map(|it| it.top_level().blocks("module", 1));
        calls.any(|call| call.label().is_some_and(|label| label.text == name))
    };

    // A run is stored as `envs/prod: module.app["a"].module.disk`.
    entry.runs().any(|run| {
        let (environment, calls) = run.split_once(": module.").unwrap_or((run, ""));

        // A variable file can be in a subdirectory of its module, and a declared environment is `DIRECTORY (NAME)`.
        let path = repository.join(environment.split(" (").next().unwrap_or_default());
        let is_in_root = path.ancestors().take(3).any(|ancestor| ancestor == directory);
        let mut names = calls.split(".module.").filter_map(|call| call.split('[').next());
        is_in_root || names.any(has_call)
    })
}

/// Returns each of the `entries` of a file with what is left of it.
fn prune_file<'a>(
    file: &ProjectFile,
    entries: &'a [BaselineKey],
    project: &Project,
) -> Vec<(&'a BaselineKey, Option<BaselineKey>)> {
    if entries.is_empty() {
        return Vec::new();
    }

    let mut paired: Vec<(Option<BaselineKey>, Vec<&BaselineKey>)> = Vec::new();
    let mut unmatched = Vec::from_iter(entries);

    if let Some(results) = project.redacted_diagnostics(file, FixTexts::WithoutSecrets) {
        let mut keys = compute_keys(file.checked(), &results, file.secret_values());
        let EntryMatches { pairing, renamed_keys } =
            match_entries(entries, &keys, file, &results, project.workspace.files());

        // A subject that was only renamed isn't fixed.
        for (index, key) in renamed_keys {
            keys[index] = Some(key);
        }
        paired.extend(zip(keys, pairing.entries));
        unmatched = pairing.unmatched;
    }

    // An entry for a superseded diagnostic still hides something.
    if let Some(checked) = file.checked() {
        let keys = superseded_keys(checked.superseded(), checked);
        let pairing = pair_entries(unmatched, &keys);
        paired.extend(zip(keys, pairing.entries));
        unmatched = pairing.unmatched;
    }
    paired.push((None, unmatched));

    let mut outcomes = Vec::new();
    for (current, entries) in paired {
        for entry in entries {
            let remainder = current.as_ref().and_then(|current| entry.shrunk_to(current));
            let is_proven =
                remainder.as_ref() == Some(entry) || could_find(&entry.lint, file, project);
            outcomes.push((entry, if is_proven { remainder } else { Some(entry.clone()) }));
        }
    }
    outcomes
}
