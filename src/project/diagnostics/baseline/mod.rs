//! Finds the baselines of a project, and hides the diagnostics that they list.
//!
//! A baseline is a file that lists known diagnostics. Each entry is a [`BaselineKey`], which identifies a
//! diagnostic by its lint, its enclosing blocks, and hashes of its source, message, subjects, and instances.

mod keys;
mod prune;
mod update;

pub(crate) use update::BaselineChanges;

use super::superseded::OtherPlace;
use crate::db::{Files, parent};
use crate::diagnostic::Diagnostic;
use crate::project::discovery::BASELINE_FILE;
use crate::project::file::ProjectFile;
use crate::project::secrets::Redactor;
use crate::project::stored_baseline::{
    Baseline, BaselineKey, BaselineStatus, instances_with, pair_entries, subjects_with,
};
use crate::project::{FileDiagnostics, Project};
use crate::source::atomic_write::{FileUpdate, ReplaceError, ReplaceErrorKind};
use crate::source::{Source, is_repository_root};
use crate::span::overlapping;
use crate::text::{PathText, listed, on_one_line};
use keys::{compute_keys, match_entries, superseded_keys};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use update::BaselineUpdate;

/// Maximum number of new failures that a message names.
const MAX_NAMED_FAILURES: usize = 3;

/// Maximum number of attempts to write a baseline that other runs keep replacing.
const MAX_WRITE_ATTEMPTS: usize = 100;

/// The baselines of the repositories that a project was opened in.
#[derive(Default)]
pub(crate) struct Baselines {
    by_root: BTreeMap<PathBuf, Baseline>,
    /// A message for each baseline that could not be read.
    errors: Vec<String>,
}

/// The result of comparing the last check with all baselines.
#[derive(Default)]
pub(crate) struct BaselineCounts {
    /// The number of diagnostics with an entry.
    pub(crate) hidden: usize,
    /// The number of entries whose diagnostic no longer exists.
    pub(crate) fixed: usize,
}

/// A way to bring a baseline up to date.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BaselineEdit {
    /// Record all current diagnostics.
    Record,
    /// Only remove what has been fixed.
    Prune,
}

/// What to do for a repository that has no baseline.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MissingBaseline {
    Skip,
    StartEmpty,
}

impl Project {
    /// Reads the baselines, which apply from now on.
    pub(crate) fn read_baselines(&mut self) {
        self.baselines = Baselines::read(self, MissingBaseline::Skip);
    }

    /// Like [`Self::read_baselines`], for a run that writes them: a missing baseline counts as empty.
    pub(crate) fn read_or_start_baselines(&mut self) {
        self.baselines = Baselines::read(self, MissingBaseline::StartEmpty);
    }

    /// Checks whether a baseline was read.
    pub(crate) fn has_baseline(&self) -> bool {
        !self.baselines.by_root.is_empty()
    }

    /// Returns the reasons why baselines could not be read.
    pub(crate) fn baseline_errors(&self) -> &[String] {
        &self.baselines.errors
    }

    /// Compares the last check with the baselines.
    pub(crate) fn compare_baselines(&self) -> BaselineCounts {
        let mut counts = BaselineCounts::default();
        for (root, baseline) in &self.baselines.by_root {
            let update = BaselineUpdate::new(root, baseline, self);
            counts.hidden += update.hidden;
            counts.fixed += update.changes.removed;
        }
        counts
    }

    /// Updates the baselines with the last check, and reads them again. Returns the path with the changes, or the error,
    /// for each baseline.
    pub(crate) fn write_baselines(
        &mut self,
        edit: BaselineEdit,
    ) -> Vec<Result<(PathBuf, BaselineChanges), String>> {
        let roots = self.baselines.by_root.keys();
        let results = roots.map(|root| self.write_baseline(root, edit)).collect();
        self.read_baselines();
        results
    }

    /// Updates the baseline at `root`. Another run may have written it during the check, so it's read again under its
    /// lock.
    fn write_baseline(
        &self,
        root: &Path,
        edit: BaselineEdit,
    ) -> Result<(PathBuf, BaselineChanges), String> {
        let files = self.workspace.files();
        let path = root.join(BASELINE_FILE);
        let shown_path = files.shown_with_dots(&path);
        let describe = |kind| ReplaceError { path: shown_path.clone(), kind }.to_string();

        for _ in 0..MAX_WRITE_ATTEMPTS {
            let file = match FileUpdate::begin(&path) {
                Err(ReplaceErrorKind::Changed) => continue,
                result => result.map_err(describe)?,
            };
            let stored = read_baseline(&path, files)?.unwrap_or_default();
            let (baseline, changes) = match edit {
                BaselineEdit::Record => {
                    let update = BaselineUpdate::new(root, &stored, self);
                    (update.baseline, update.changes)
                }
                BaselineEdit::Prune => prune::prune(root, &stored, self),
            };
            if edit == BaselineEdit::Prune && changes.removed + changes.shrunk == 0 {
                return Ok((shown_path, changes));
            }

            match file.commit(&baseline.into_text()) {
                Ok(()) => return Ok((shown_path, changes)),
                Err(ReplaceErrorKind::Changed) => {}
                Err(kind) => return Err(describe(kind)),
            }
        }
        Err(describe(ReplaceErrorKind::Changed))
    }
}

impl Baselines {
    /// Reads the baselines of the repositories of a project.
    fn read(project: &Project, if_missing: MissingBaseline) -> Self {
        let files = project.workspace.files();

        let mut baselines = Self::default();
        for root in repositories(project) {
            let path = root.join(BASELINE_FILE);
            files.watch(&path);

            match read_baseline(&path, files) {
                Ok(None) if if_missing == MissingBaseline::Skip => {}
                Ok(baseline) => {
                    baselines.by_root.insert(root, baseline.unwrap_or_default());
                }
                Err(error) => baselines.errors.push(error),
            }
        }
        baselines
    }

    /// Checks whether the file at `path` is in a repository with a baseline.
    pub(super) fn apply_to(&self, path: &Path) -> bool {
        self.by_root.keys().any(|root| path.starts_with(root))
    }

    /// Removes the diagnostics of a file that have an entry.
    pub(super) fn hide(
        &self,
        file: &ProjectFile,
        results: &mut FileDiagnostics<'_>,
        files: Files<'_>,
    ) {
        let entries = self.entries_for(&file.key);
        if entries.is_empty() {
            return;
        }

        let keys = compute_keys(file.checked(), results, file.secret_values());
        let pairing = match_entries(entries, &keys, file, results, files).pairing;
        let mut statuses = pairing.statuses.into_iter();
        results.diagnostics.retain_mut(|(_, diagnostic)| match statuses.next() {
            Some(BaselineStatus::Known) => false,
            Some(BaselineStatus::NewIn(runs)) => {
                if diagnostic.describe_failure_in(&runs) {
                    Redactor::new(&file.key, results.text, results.sensitive, files)
                        .redact(diagnostic);
                }
                name_new_failures(diagnostic, "in", &runs);
                true
            }
            Some(BaselineStatus::NewAbout(hashes)) => {
                let names = listed(&subjects_with(&hashes, diagnostic), "or");
                diagnostic.message.extend(["; the baseline does not list ", &names]);
                true
            }
            Some(BaselineStatus::NewFor(hashes)) => {
                // The keys of an object that is written inside a secret have no marks.
                let is_public = overlapping(results.sensitive, diagnostic.span).is_empty();
                let names = instances_with(&hashes, diagnostic);
                if is_public && !names.is_empty() {
                    name_new_failures(diagnostic, "for", &names);
                } else {
                    diagnostic.message.push_str("; it fails more often than the baseline lists");
                }
                true
            }
            Some(BaselineStatus::New) | None => true,
        });
    }

    /// Checks whether one of the diagnostics at the other place of a mistake has an entry.
    pub(super) fn has_entry_for(&self, place: OtherPlace) -> bool {
        let Some((_, baseline, name)) = self.nearest(&place.path) else { return false };

        let keys = superseded_keys(place.diagnostics, &place.checked);
        pair_entries(baseline.entries(&name), &keys).statuses.contains(&BaselineStatus::Known)
    }

    /// Returns the nearest baseline above `path` with its root, and the name of the file in it.
    fn nearest(&self, path: &Path) -> Option<(&Path, &Baseline, String)> {
        // A directory is sorted before its subdirectories, so the reverse order finds the nearest root first.
        self.by_root.iter().rev().find_map(|(root, baseline)| {
            Some((root.as_path(), baseline, path.strip_prefix(root).ok()?.with_slashes()))
        })
    }

    pub(super) fn entries_for(&self, path: &Path) -> &[BaselineKey] {
        self.nearest(path).map_or_default(|(_, baseline, name)| baseline.entries(&name))
    }
}

/// Reads the baseline at `path`, if there is one.
fn read_baseline(path: &Path, files: Files<'_>) -> Result<Option<Baseline>, String> {
    let Ok(metadata) = path.symlink_metadata() else { return Ok(None) };
    let shown_path = files.shown_with_dots(path);

    let parsed = if metadata.is_file() {
        Source::read(shown_path.clone())
            .map_err(|error| error.to_string())
            .and_then(|source| Baseline::parse(&source.text))
    } else {
        Err("expected a regular file".to_owned())
    };
    parsed
        .map(Some)
        .map_err(|reason| format!("invalid baseline `{}`: {reason}", shown_path.with_slashes()))
}

/// Returns the roots of the repositories of the paths that a project was opened with.
fn repositories(project: &Project) -> BTreeSet<PathBuf> {
    let named = project.files.iter().filter(|file| file.entry.named).map(|file| parent(&file.key));
    let searched =
        project.scope.searched_directories.iter().map(|directory| directory.real.as_path());
    let changed = project.scope.changed_files().iter().map(|path| parent(path));

    let directories = named.chain(searched).chain(changed);
    directories.map(|directory| repository_on_disk(directory, project)).collect()
}

/// Returns the root of the repository that contains `directory`.
fn repository_on_disk(directory: &Path, project: &Project) -> PathBuf {
    if project.is_on_disk() {
        return project.workspace.files().repository(directory);
    }

    // The workspace only has the given texts, but the baseline is on the disk.
    match directory.ancestors().find(|ancestor| is_repository_root(ancestor)) {
        Some(root) => root.to_owned(),
        None => project.workspace.finder.absolute(Path::new(".")),
    }
}

/// Says that a diagnostic is reported despite its entry, because of the runs or instances with these `names`.
fn name_new_failures(diagnostic: &mut Diagnostic, preposition: &str, names: &[String]) {
    let (first_names, others) = names.split_at(names.len().min(MAX_NAMED_FAILURES));
    let names = on_one_line(listed(first_names, "and"));
    let more =
        if others.is_empty() { String::new() } else { format!(", and {} more", others.len()) };

    let message = &mut diagnostic.message;
    *message = format!(
        "{message}; it also fails {preposition} {names}{more}, which the baseline does not list"
    );
}
