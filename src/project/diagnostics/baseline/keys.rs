//! Computes the keys of the diagnostics of a checked file, and matches them with the entries of a baseline.

use crate::db::{Files, ParsedFile};
use crate::diagnostic::redact::{generic_message_about_secret, message_about_secret};
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::interface::FileReport;
use crate::project::file::{FileDiagnostics, ProjectFile};
use crate::project::results::checked_file::CheckedFile;
use crate::project::schema_users::with_subject;
use crate::project::stored_baseline::{
    BaselineKey, BaselineStatus, EntryPairing, RenamedFile, pair_entries,
};
use crate::schema::Schema;
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::Document;
use std::iter;
use std::path::Path;
use std::sync::Arc;

/// Returns the key of each diagnostic, without the `secrets`. A syntax error has no key.
pub(super) fn compute_keys(
    checked: Option<&CheckedFile>,
    results: &FileDiagnostics<'_>,
    secrets: &[Span],
) -> Vec<Option<BaselineKey>> {
    let keys_with = |document: Option<Document<'_>>| {
        BaselineKey::for_diagnostics(&results.diagnostics, results.text, document, secrets)
    };

    let Some(checked) = checked else { return keys_with(None) };

    // The names of the enclosing blocks come from the syntax, which was freed after the check.
    let FileReport { text, file_type, .. } = &*checked.file_check.report;
    ParsedFile::read_once(Arc::clone(text), *file_type, |parsed| keys_with(parsed.document()))
}

/// Returns the keys of [superseded](crate::project::diagnostics::superseded) diagnostics in a file.
pub(super) fn superseded_keys(
    superseded: impl IntoIterator<Item = Diagnostic>,
    checked: &CheckedFile,
) -> Vec<Option<BaselineKey>> {
    // Neither the level nor the path is a part of a key.
    let diagnostics: Vec<_> =
        superseded.into_iter().map(|diagnostic| (Level::Warn, diagnostic)).collect();
    if diagnostics.is_empty() {
        return Vec::new();
    }

    let results = FileDiagnostics {
        path: Path::new(""),
        text: &checked.file_check.report.text,
        diagnostics,
        sensitive: &checked.secrets.values,
    };
    compute_keys(Some(checked), &results, results.sensitive)
}

/// The result of [`match_entries`].
pub(super) struct EntryMatches<'k> {
    pub(super) pairing: EntryPairing<'k>,
    /// The keys that only match with the names from before or after a rename, by their index.
    pub(super) renamed_keys: Vec<(usize, BaselineKey)>,
}

/// Pairs the `entries` of a file with the `keys` of its diagnostics.
pub(super) fn match_entries<'k>(
    entries: &'k [BaselineKey],
    keys: &[Option<BaselineKey>],
    file: &ProjectFile,
    results: &FileDiagnostics<'_>,
    files: Files<'_>,
) -> EntryMatches<'k> {
    let mut pairing = match_with_same_names(entries, keys, file, results);
    let mut renamed_keys = Vec::new();

    for mut keys in keys_with_stored_names(&pairing, keys, file, results, files) {
        for (key, entries) in iter::zip(&mut keys, &pairing.entries) {
            key.take_if(|_| !entries.is_empty());
        }
        pairing = pair_the_rest(pairing, keys.clone());

        let keys = keys.into_iter().enumerate().filter_map(|(index, key)| Some((index, key?)));
        renamed_keys.extend(keys.filter(|(index, _)| !pairing.entries[*index].is_empty()));
    }
    EntryMatches { pairing, renamed_keys }
}

/// Returns the `keys` with the names that the unmatched entries have, if the file's schema has aliases.
fn keys_with_stored_names(
    pairing: &EntryPairing<'_>,
    keys: &[Option<BaselineKey>],
    file: &ProjectFile,
    results: &FileDiagnostics<'_>,
    files: Files<'_>,
) -> Vec<Vec<Option<BaselineKey>>> {
    if pairing.unmatched.is_empty() || !pairing.statuses.contains(&BaselineStatus::New) {
        return Vec::new();
    }
    let report = file.checked().map(|checked| &checked.file_check.report);
    let Some(report) = report.filter(|report| report.has_schema) else { return Vec::new() };

    let parsed = ParsedFile::new(Arc::clone(&report.text), report.file_type);
    let Some(document) = parsed.document() else { return Vec::new() };

    let for_schema = |schema: &Schema, _| {
        let names = schema.renamed_names();
        if !names.has_aliases() {
            return Vec::new();
        }
        let renamed = RenamedFile { document, names, sensitive: file.secret_values() };
        renamed.keys_with_stored_names(keys, &results.diagnostics, &pairing.unmatched)
    };
    with_subject(&file.key, &parsed, files, |subject| {
        subject.map_schemas(&report.text, Some(document), for_schema).concat()
    })
}

fn match_with_same_names<'k>(
    entries: &'k [BaselineKey],
    keys: &[Option<BaselineKey>],
    file: &ProjectFile,
    results: &FileDiagnostics<'_>,
) -> EntryPairing<'k> {
    let mut pairing = pair_entries(entries, keys);
    if pairing.unmatched.is_empty() {
        return pairing;
    }

    let former_keys = former_keys(keys, file, results);
    for keys in &former_keys {
        pairing = pair_the_rest(pairing, keys.clone());
    }

    // Baselines from before 0.2.1 have no items for Rootform. Such an entry matches a diagnostic in any item.
    if file.entry.file_type.semantics() == Semantics::Rootform {
        for keys in iter::once(keys).chain(former_keys.iter().map(Vec::as_slice)) {
            pairing = pair_the_rest(pairing, map_keys(keys, BaselineKey::without_item));
        }
    }
    pairing
}

/// Returns the other keys that stored entries may have for the diagnostics with these `keys`. These retries have to
/// stay, because committed baselines keep their entries until someone writes them again.
fn former_keys(
    keys: &[Option<BaselineKey>],
    file: &ProjectFile,
    results: &FileDiagnostics<'_>,
) -> Vec<Vec<Option<BaselineKey>>> {
    let mut former_keys = Vec::new();

    // A key only hashes the source up to the first secret. An entry that was recorded before the value
    // became secret has the hash of the whole source.
    if !file.secret_values().is_empty() {
        former_keys.push(compute_keys(file.checked(), results, &[]));
    }

    // An entry can also be from a time when the value still counted as secret. Baselines from before 0.2.0 have the
    // generic message for every lint.
    for message_of in [message_about_secret, generic_message_about_secret] {
        former_keys.push(map_keys(keys, |key| key.with_message(&message_of(&key.lint))));
    }
    former_keys
}

fn map_keys(
    keys: &[Option<BaselineKey>],
    change: impl Fn(&BaselineKey) -> BaselineKey,
) -> Vec<Option<BaselineKey>> {
    keys.iter().map(|key| key.as_ref().map(&change)).collect()
}

/// Gives the diagnostics without an entry another try, with `other_keys`.
fn pair_the_rest(
    earlier: EntryPairing<'_>,
    mut other_keys: Vec<Option<BaselineKey>>,
) -> EntryPairing<'_> {
    for (key, status) in other_keys.iter_mut().zip(&earlier.statuses) {
        if *status != BaselineStatus::New {
            *key = None;
        }
    }

    let mut pairing = pair_entries(earlier.unmatched, &other_keys);
    for (index, (status, entries)) in iter::zip(earlier.statuses, earlier.entries).enumerate() {
        pairing.entries[index].extend(entries);
        if status != BaselineStatus::New {
            pairing.statuses[index] = status;
        }
    }
    pairing
}
