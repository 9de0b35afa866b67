//! Finding, applying and updating the baselines of a project.
//!
//! A baseline is a file that lists known diagnostics, which are then hidden. Each entry is a [`Key`], which
//! identifies a diagnostic by its lint, its enclosing blocks, and hashes of its source and message.

use super::FixTexts;
use super::coverage::Coverage;
use super::superseded::OtherReports;
use crate::analysis::FileReport;
use crate::baseline::{Baseline, FILE_NAME, Key, Novelty, Pairing, pair};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::Level;
use crate::project::Project;
use crate::project::check::results::CheckedFile;
use crate::project::file::{File, FileDiagnostics, FullDiagnostics, Purpose, State};
use crate::source::temp_file::write_whole;
use crate::source::{Source, sentence};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::text::listed;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of new failures that a message names.
const MAX_NAMED_FAILURES: usize = 3;

/// The baselines of the repositories that a project was opened in.
#[derive(Default)]
pub(crate) struct Baselines {
    by_root: BTreeMap<PathBuf, Baseline>,
    pub(super) errors: Vec<String>,
}

/// The part of a baseline that is about one file.
struct FileBaseline<'a> {
    /// The directory of the baseline.
    root: &'a Path,
    /// The path of the file relative to `root`, with `/` as the separator.
    name: String,
    entries: &'a [Key],
}

impl Baselines {
    /// Returns the entries of a file in the nearest baseline above it.
    fn for_file(&self, path: &Path) -> Option<FileBaseline<'_>> {
        // A directory is sorted before its subdirectories, so the reverse order finds the nearest root first.
        for (root, baseline) in self.by_root.iter().rev() {
            let Ok(relative) = path.strip_prefix(root) else { continue };
            let name = relative.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
            let entries = baseline.files.get(&name).map(Vec::as_slice).unwrap_or_default();
            return Some(FileBaseline { root, name, entries });
        }
        None
    }

    /// Removes the diagnostics of a file that have an entry.
    pub(super) fn hide(&self, file: &File, found: &mut FullDiagnostics<'_>) {
        let Some(FileBaseline { entries, .. }) = self.for_file(&file.key) else { return };
        if entries.is_empty() {
            return;
        }

        let found_keys = compute_keys(file.checked(), found, file.secret_values());
        let mut novelties = match_entries(entries, &found_keys, file, found).novelties.into_iter();
        found.diagnostics.retain_mut(|(_, diagnostic)| match novelties.next() {
            Some(Novelty::Known) => false,
            Some(Novelty::NewIn(runs)) => {
                name_new_failures(diagnostic, &runs);
                true
            }
            Some(Novelty::New) | None => true,
        });
    }

    /// Checks whether one of the superseded reports of a mistake has an entry.
    pub(super) fn has(&self, OtherReports { path, checked, reports }: OtherReports) -> bool {
        let Some(FileBaseline { entries, .. }) = self.for_file(&path) else { return false };
        pair(entries, &superseded_keys(reports, &checked)).novelties.contains(&Novelty::Known)
    }
}

/// Says why a diagnostic is reported despite its entry. The rest of its message may describe the old failure.
fn name_new_failures(diagnostic: &mut FullDiagnostic, runs: &[String]) {
    let (named, others) = runs.split_at(runs.len().min(MAX_NAMED_FAILURES));
    let more =
        if others.is_empty() { String::new() } else { format!(", and {} more", others.len()) };
    let message = &mut diagnostic.text_mut().message;
    *message = format!(
        "{message}; it also fails in {}{more}, which the baseline does not list",
        listed(named, "and")
    );
}

/// Pairs the `known` entries of a file with the keys of its diagnostics.
fn match_entries<'k>(
    known: &'k [Key],
    found_keys: &[Option<Key>],
    file: &File,
    found: &FullDiagnostics<'_>,
) -> Pairing<'k> {
    let first_try = pair(known, found_keys);
    if first_try.unmatched.is_empty() || file.secret_values().is_empty() {
        return first_try;
    }

    // A key only hashes the source up to the first secret. An entry that was recorded before the value
    // became secret has the hash of the whole source, so the unpaired diagnostics are tried again with that.
    let mut keys_with_secrets = compute_keys(file.checked(), found, &[]);
    for (key, novelty) in keys_with_secrets.iter_mut().zip(&first_try.novelties) {
        if *novelty != Novelty::New {
            *key = None;
        }
    }

    let mut pairing = pair(first_try.unmatched, &keys_with_secrets);
    for (novelty, at_first) in pairing.novelties.iter_mut().zip(first_try.novelties) {
        if at_first != Novelty::New {
            *novelty = at_first;
        }
    }
    pairing
}

/// Returns the key of each diagnostic, without the `secrets`. A syntax error has none.
fn compute_keys(
    checked: Option<&CheckedFile>,
    found: &FullDiagnostics<'_>,
    secrets: &[Span],
) -> Vec<Option<Key>> {
    let keys_with = |document: Option<Document<'_>>| {
        Key::all(&found.diagnostics, found.text, document, secrets)
    };

    // The names of the enclosing blocks come from the syntax. For a language whose syntax is not kept after
    // the check, the stored entries have no such names, so the new keys must not have them either.
    if let Some(checked) = checked
        && checked.linted.needs_syntax()
    {
        let FileReport { text, file_type, .. } = &*checked.linted.report;
        return ParsedFile::read_once(Arc::clone(text), *file_type, |parsed| {
            keys_with(parsed.document())
        });
    }
    keys_with(None)
}

/// Returns the keys of superseded reports in a file.
fn superseded_keys(
    reports: impl IntoIterator<Item = FullDiagnostic>,
    checked: &CheckedFile,
) -> Vec<Option<Key>> {
    let diagnostics: Vec<_> = reports.into_iter().map(|report| (Level::Warn, report)).collect();
    if diagnostics.is_empty() {
        return Vec::new();
    }

    let (text, sensitive) = (&checked.linted.report.text, &checked.secrets.values);
    let found = FileDiagnostics { path: Path::new(""), text, diagnostics, sensitive };
    compute_keys(Some(checked), &found, sensitive)
}

/// The result of comparing the last check of one file with its entries.
struct FileComparison<'a> {
    /// The keys of its diagnostics; `None` for a syntax error.
    found_keys: Vec<Option<Key>>,
    /// The entries without a diagnostic.
    unmatched: Vec<&'a Key>,
    /// The number of entries that hide a diagnostic.
    hidden: usize,
}

/// The result of comparing the last check with the baselines.
#[derive(Default)]
pub(crate) struct Comparison {
    /// The number of diagnostics with an entry.
    pub(crate) hidden: usize,
    /// The number of entries whose diagnostic no longer exists.
    pub(crate) fixed: usize,
    /// The baselines that record the last check, by their roots.
    updated: BTreeMap<PathBuf, Baseline>,
}

/// What to do for a repository that has no baseline.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MissingBaseline {
    Skip,
    StartEmpty,
}

impl Baselines {
    /// Reads the baselines of the repositories of a project.
    pub(super) fn read(project: &Project, if_missing: MissingBaseline) -> Self {
        let files = project.workspace.files();
        let mut baselines = Self::default();
        for root in repositories(project) {
            let path = root.join(FILE_NAME);
            files.watch(&path);

            let parsed = match path.symlink_metadata() {
                Ok(metadata) if metadata.is_file() => Source::read(files.shown(&path))
                    .map_err(|error| error.to_string())
                    .and_then(|source| Baseline::parse(&source.text)),
                Ok(_) => Err("expected a regular file".to_owned()),
                Err(_) if if_missing == MissingBaseline::StartEmpty => Ok(Baseline::default()),
                Err(_) => continue,
            };

            match parsed {
                Ok(baseline) => {
                    baselines.by_root.insert(root, baseline);
                }
                Err(reason) => {
                    let path = files.shown(&path).display();
                    baselines.errors.push(format!("invalid baseline `{path}`: {reason}"));
                }
            }
        }
        baselines
    }

    /// Compares the last check with the baselines. An entry is only fixed if the check could have
    /// found its diagnostic.
    pub(super) fn compare(&self, project: &Project) -> Comparison {
        if self.by_root.is_empty() {
            return Comparison::default();
        }

        let mut result = self.start_comparison(project);
        let comparisons = project.map(&project.files, |file| self.compare_file(file, project));

        for (file, FileComparison { found_keys, unmatched, hidden }) in
            project.files.iter().zip(comparisons)
        {
            let Some(baseline) = self.for_file(&file.key) else { continue };
            let is_skipped = matches!(file.state, State::Skipped(_));
            if file.checked().is_none() && !is_skipped {
                continue;
            }
            result.hidden += hidden;

            let mut entries: Vec<Key> = found_keys.into_iter().flatten().collect();
            for key in unmatched {
                if could_find(&key.lint, file, project) {
                    result.fixed += 1;
                } else {
                    entries.push(key.clone());
                }
            }

            let updated = result.updated.entry(baseline.root.to_owned()).or_default();
            updated.files.insert(baseline.name, entries);
        }
        result
    }

    /// Starts a comparison with copies of the baselines. The entries of files that were removed from a
    /// searched directory are left out, and count as fixed.
    fn start_comparison(&self, project: &Project) -> Comparison {
        let mut result = Comparison::default();
        for (root, baseline) in &self.by_root {
            let updated = result.updated.entry(root.clone()).or_default();
            for (name, entries) in &baseline.files {
                let path = root.join(name);
                let mut searched = project.scope.searched.iter();
                let is_searched = searched.any(|directory| path.starts_with(&directory.real));
                if is_searched && matches!(path.try_exists(), Ok(false)) {
                    result.fixed += entries.len();
                } else {
                    updated.files.insert(name.clone(), entries.clone());
                }
            }
        }
        result
    }

    fn compare_file(&self, file: &File, project: &Project) -> FileComparison<'_> {
        let entries = self.for_file(&file.key).map(|baseline| baseline.entries).unwrap_or_default();
        let Some(diagnostics) = project.redacted_diagnostics(file, FixTexts::WithoutSecrets) else {
            return FileComparison {
                found_keys: Vec::new(),
                unmatched: Vec::from_iter(entries),
                hidden: 0,
            };
        };

        let mut found_keys = compute_keys(file.checked(), &diagnostics, file.secret_values());
        let pairing = match_entries(entries, &found_keys, file, &diagnostics);
        let mut hidden =
            pairing.novelties.iter().filter(|novelty| **novelty == Novelty::Known).count();

        // An entry for a superseded report still hides something, but no new one is written.
        let superseded =
            file.checked().map(|checked| superseded_keys(checked.superseded(), checked));
        let superseded = superseded.unwrap_or_default();
        let Pairing { unmatched, novelties } = pair(pairing.unmatched, &superseded);
        for (key, novelty) in superseded.into_iter().zip(novelties) {
            if novelty == Novelty::Known {
                hidden += 1;
                found_keys.push(key);
            }
        }
        FileComparison { found_keys, unmatched, hidden }
    }
}

impl Comparison {
    /// Writes the baselines that record the last check. Returns the written path or the error for each.
    pub(super) fn write(self, files: Files<'_>) -> Vec<Result<PathBuf, String>> {
        let write = |root: &Path, baseline: Baseline| {
            let path = root.join(FILE_NAME);
            let shown_path = files.shown(&path);

            let text = baseline.into_text();
            let overwrite = true;
            match write_whole(&path, overwrite, |file| file.write_all(text.as_bytes())) {
                Ok(()) => Ok(shown_path.to_owned()),
                Err(error) => {
                    Err(format!("cannot write `{}`: {}", shown_path.display(), sentence(&error)))
                }
            }
        };

        self.updated.into_iter().map(|(root, baseline)| write(&root, baseline)).collect()
    }
}

/// Returns the roots of the repositories of the paths that a project was opened with.
fn repositories(project: &Project) -> BTreeSet<PathBuf> {
    let repository_of = |directory: &Path| {
        if project.is_on_disk() {
            return project.workspace.files().repository(directory);
        }

        // The workspace only has the given texts, but the baseline is on the disk.
        match directory.ancestors().find(|above| above.join(".git").exists()) {
            Some(root) => root.to_owned(),
            None => project.workspace.finder.absolute(Path::new(".")),
        }
    };

    let named = project.files.iter().filter(|file| file.entry.named).map(|file| parent(&file.key));
    let searched = project.scope.searched.iter().map(|directory| directory.real.as_path());
    let changed = project.scope.changed.iter().flatten().map(|path| parent(path));
    named.chain(searched).chain(changed).map(repository_of).collect()
}

/// Checks whether the last check would have reported each diagnostic of `lint` in a file.
fn could_find(lint: &str, file: &File, project: &Project) -> bool {
    let Some(checked) = file.checked() else { return false };

    // Standard input is not the text that the entries are about.
    project.is_on_disk()
        && !matches!(file.purpose, Purpose::Affected(_))
        && project.workspace.files().text(&file.key).is_some()
        && checked.linted.settings.reports(lint)
        && Coverage::of(file, project).is_conclusive(lint)
}
