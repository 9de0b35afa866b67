//! Keeps a deprecated block type that another file refers to. Many programs read all files of a directory together.
//!
//! The check against the schema has already searched the block's own file.

use crate::db::{Derived, EntryKind, Files, Listing, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::Refusal;
use crate::languages::interface::FileReport;
use crate::messages::deprecated_block;
use crate::schema::block_references::BlockReferences;
use crate::source::text::LineIndex;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The first reference that starts with each name, among the files of a directory that have a schema.
struct DirectoryReferences(HashMap<String, ReferenceLocation>);

struct ReferenceLocation {
    path: PathBuf,
    line: u32,
}

impl Derived for DirectoryReferences {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut locations = HashMap::default();

        let listing = files.get::<Listing>(directory);
        let entries = listing.entries.iter();
        for entry in
            entries.filter(|entry| entry.kind == EntryKind::File && !entry.is_derived_name())
        {
            let report = files.engine().file_report(&entry.path, files);
            if !report.has_schema {
                continue;
            }

            let parsed = ParsedFile::new(Arc::clone(&report.text), report.file_type);
            let Some(document) = parsed.document() else { continue };
            let lines = LineIndex::new(&report.text);
            for root in BlockReferences::of(document).roots() {
                locations.entry(root.text.to_string()).or_insert_with(|| ReferenceLocation {
                    path: entry.path.clone(),
                    line: lines.position(root.span.start).line,
                });
            }
        }
        Self(locations)
    }
}

/// Returns a refusal if the fix of a `diagnostic` in the file at `path` renames a block type that is still in use.
pub(super) fn why_not_renamed(
    diagnostic: &Diagnostic,
    path: &Path,
    report: &FileReport,
    files: Files<'_>,
) -> Option<Refusal> {
    if diagnostic.lint != deprecated_block::NAME || !report.has_schema {
        return None;
    }

    let [rename] = &diagnostic.fix.as_ref()?.edits[..] else { return None };
    let name = report.text[rename.span.range()].trim_matches('"');

    let references = files.get::<DirectoryReferences>(parent(path));
    let ReferenceLocation { path, line } = references.0.get(name)?;
    Some(Refusal::ReferencedInOtherFile {
        name: name.to_owned(),
        path: files.shown_name(path),
        line: *line,
    })
}
