//! Finding, applying and updating the baselines of a project.

use super::Project;
use super::file::{File, FileDiagnostics, Purpose, State};
use crate::analysis::FileReport;
use crate::baseline::{Baseline, FILE_NAME, Key, pair};
use crate::db::{ParsedFile, parent};
use crate::lint::settings::Settings;
use crate::source::temp_file::write_whole;
use crate::source::{Source, sentence};
use crate::span::Span;
use crate::syntax::document::Document;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The baselines of the repositories that a project was opened in.
#[derive(Default)]
pub(super) struct Baselines {
    by_root: BTreeMap<PathBuf, Baseline>,
    errors: Vec<String>,
}

impl Baselines {
    /// Returns the root of the baseline of a file, its name in there, and its entries.
    fn of(&self, file: &File) -> Option<(&Path, String, &[Key])> {
        self.by_root.iter().rev().find_map(|(root, baseline)| {
            let below = file.key.strip_prefix(root).ok()?;
            let name = below.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
            let known = baseline.0.get(&name).map_or(&[][..], Vec::as_slice);
            Some((root.as_path(), name, known))
        })
    }

    /// Removes the known diagnostics of a file.
    pub(super) fn hide(&self, file: &File, found: &mut FileDiagnostics<'_>) {
        if let Some((_, _, known @ [_, ..])) = self.of(file) {
            let mut is_known =
                recognize(known, &keys(file, found, found.sensitive), file, found).0.into_iter();
            found.diagnostics.retain(|_| is_known.next() != Some(true));
        }
    }
}

/// Like [`pair`], for the diagnostics of a file with their keys.
///
/// A key ends before the first secret. An entry from before a value was secret still has the whole source.
fn recognize<'k>(
    known: &'k [Key],
    found_keys: &[Option<Key>],
    file: &File,
    found: &FileDiagnostics<'_>,
) -> (Vec<bool>, Vec<&'k Key>) {
    let (mut is_known, remaining) = pair(known, found_keys);
    if remaining.is_empty() || found.sensitive.is_empty() {
        return (is_known, remaining);
    }

    let mut whole_keys = keys(file, found, &[]);
    for (key, is_known) in whole_keys.iter_mut().zip(&is_known) {
        key.take_if(|_| *is_known);
    }
    let (was_known, remaining) = pair(remaining, &whole_keys);
    for (is_known, was_known) in is_known.iter_mut().zip(was_known) {
        *is_known |= was_known;
    }
    (is_known, remaining)
}

fn keys(file: &File, found: &FileDiagnostics<'_>, secrets: &[Span]) -> Vec<Option<Key>> {
    let keys = |document: Option<Document<'_>>| {
        Key::all(&found.diagnostics, found.text, document, secrets)
    };
    // Stored entries have no item if the units of their language do not read the syntax.
    match file.checked().map(|checked| &checked.linted).filter(|linted| linted.needs_syntax()) {
        Some(linted) => {
            let FileReport { text, file_type, .. } = &*linted.report;
            ParsedFile::read_once(Arc::clone(text), *file_type, |parsed| keys(parsed.document()))
        }
        None => keys(None),
    }
}

/// The result of comparing the last check with the baselines.
#[derive(Default)]
pub(crate) struct Comparison {
    /// The number of diagnostics with an entry.
    pub(crate) hidden: usize,
    /// The number of entries whose diagnostic no longer exists.
    pub(crate) fixed: usize,
    updated: BTreeMap<PathBuf, Baseline>,
}

impl Project {
    /// Reads the baselines, which apply from now on. With `create`, a missing one counts as empty.
    pub(crate) fn read_baselines(&mut self, create: bool) {
        let files = self.workspace.files();
        let mut baselines = Baselines::default();
        for root in self.repositories() {
            let path = root.join(FILE_NAME);
            files.watch(&path);
            let read = match path.symlink_metadata() {
                Ok(metadata) if metadata.is_file() => Source::read(files.shown(&path))
                    .map_err(|error| error.to_string())
                    .and_then(|source| Baseline::parse(&source.text)),
                Ok(_) => Err("expected a regular file".to_owned()),
                Err(_) if create => Ok(Baseline::default()),
                Err(_) => continue,
            };
            match read {
                Ok(baseline) => drop(baselines.by_root.insert(root, baseline)),
                Err(reason) => {
                    let path = files.shown(&path).display();
                    baselines.errors.push(format!("invalid baseline `{path}`: {reason}"));
                }
            }
        }
        self.baselines = baselines;
    }

    /// Returns the reasons why baselines could not be read.
    pub(crate) fn baseline_errors(&self) -> &[String] {
        &self.baselines.errors
    }

    /// Returns the roots of the repositories of the given paths.
    fn repositories(&self) -> BTreeSet<PathBuf> {
        let named = self.files.iter().filter(|file| file.entry.named).map(|file| parent(&file.key));
        let given = named.chain(self.walked.iter().map(|(_, directory)| directory.as_path()));
        let root = |directory: &Path| {
            if self.is_on_disk() {
                return self.workspace.files().repository(directory);
            }
            let root = directory.ancestors().find(|above| above.join(".git").exists());
            root.map_or_else(|| self.workspace.finder.absolute(Path::new(".")), Path::to_owned)
        };
        given.map(root).collect()
    }

    /// Compares the last check with the baselines. An entry is only fixed if the check could have
    /// found its diagnostic.
    pub(crate) fn compare_baselines(&self) -> Comparison {
        let mut result = Comparison::default();
        if self.baselines.by_root.is_empty() {
            return result;
        }
        for (root, baseline) in &self.baselines.by_root {
            let updated = result.updated.entry(root.clone()).or_default();
            for (name, known) in &baseline.0 {
                let path = root.join(name);
                let is_searched = self.walked.iter().any(|(_, walked)| path.starts_with(walked));
                if is_searched && matches!(path.try_exists(), Ok(false)) {
                    result.fixed += known.len();
                } else {
                    updated.0.insert(name.clone(), known.clone());
                }
            }
        }
        let found = self.map(&self.files, |file| {
            let known = self.baselines.of(file).map_or(&[][..], |(_, _, known)| known);
            let Some(found) = self.redacted_diagnostics(file) else {
                return (Vec::new(), Vec::from_iter(known));
            };
            let found_keys = keys(file, &found, found.sensitive);
            let (_, remaining) = recognize(known, &found_keys, file, &found);
            (found_keys, remaining)
        });
        // A syntax error stops some checks in the whole unit.
        let broken = self.files.iter().zip(&found).filter(|(_, (found, _))| found.contains(&None));
        let broken: BTreeSet<_> =
            broken.map(|(file, _)| file.unit().unwrap_or(&file.key)).collect();
        for (file, (found, remaining)) in self.files.iter().zip(found) {
            let Some((root, name, known)) = self.baselines.of(file) else { continue };
            let is_skipped = matches!(file.state, State::Skipped(_));
            if file.checked().is_none() && !is_skipped {
                continue;
            }
            let is_complete = self.is_on_disk()
                && file.purpose != Purpose::Affected
                && !is_skipped
                && self.workspace.files().text(&file.key).is_some()
                && !broken.contains(file.unit().unwrap_or(&file.key));
            result.hidden += known.len() - remaining.len();
            let settings = Settings::of(&file.key, &file.entry.config, self.workspace.files());
            let (fixed, kept): (Vec<_>, Vec<_>) =
                remaining.into_iter().partition(|key| is_complete && settings.reports(&key.lint));
            result.fixed += fixed.len();
            let entries = found.into_iter().flatten().chain(kept.into_iter().cloned()).collect();
            result.updated.entry(root.to_owned()).or_default().0.insert(name, entries);
        }
        result
    }

    /// Records the diagnostics of the last check. Returns the written path or the error for each
    /// baseline.
    pub(crate) fn write_baselines(&mut self) -> Vec<Result<PathBuf, String>> {
        let write = |(root, baseline): (PathBuf, Baseline)| {
            let path = root.join(FILE_NAME);
            let shown = self.workspace.files().shown(&path);
            write_whole(&path, true, |file| file.write_all(baseline.into_text().as_bytes()))
                .map(|()| shown.to_owned())
                .map_err(|error| {
                    format!("cannot write `{}`: {}", shown.display(), sentence(&error))
                })
        };
        let results = self.compare_baselines().updated.into_iter().map(write).collect();
        self.read_baselines(false);
        results
    }
}
