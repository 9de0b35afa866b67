//! Loading of imported documents, and verification of their digests.
//!
//! ```hcl
//! import "network" {
//!   source = "network.schema.hcl"
//!   sha256 = "9f86d081…"
//! }
//! ```
//!
//! An error in an imported document is reported in that document, and again at each `import` on the way
//! from the main document. Each of these diagnostics refers to the original error.
//!
//! A `file` is the index of the importing document, and `imported` is the index of the imported document.

use super::SchemaLoader;
use super::files::{beside, digest};
use super::settings::{ParsedSchemaFile, SchemaSettings};
use crate::diagnostic::{Related, Severity};
use crate::messages::{invalid_schema, unportable_schema, unresolved_schema};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::Located;
use crate::source::is_url;
use crate::source::path::canonical_path;
use crate::source::raw_bytes::encode;
use crate::span::Span;
use crate::syntax::document::Block;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested imports.
const MAX_DEPTH: usize = 16;

/// Reason why a document that was found cannot be imported.
#[derive(Clone, Copy)]
pub(super) enum ImportFailure {
    /// The chain of imports is longer than [`MAX_DEPTH`]. No single document is invalid.
    TooDeep,
    /// The document or one of its imports has an error.
    Invalid,
}

/// Why a document that was loaded makes its import fail.
struct FailedImport {
    failure: ImportFailure,
    /// The location that the diagnostic about the import refers to.
    cause: Related,
}

impl SchemaLoader<'_> {
    /// Reads an `import` block, and loads its document.
    pub(super) fn read_import<'t>(&mut self, file: ParsedSchemaFile<'t>, block: &Block<'t>) {
        let Some(label) = block.labels.first() else { return };
        let alias = label.text.to_string();
        if self.documents[file.index].aliases.contains_key(&alias) {
            self.report(file.index, invalid_schema::duplicate(label.span, "import", &alias, None));
            return;
        }

        let imported = self.load_import(&file.settings(block.body, LANGUAGE.import));
        self.documents[file.index].aliases.insert(alias, imported);
    }

    /// Returns the index of the imported document, or reports why it cannot be imported.
    fn load_import(&mut self, settings: &SchemaSettings<'_>) -> Option<usize> {
        let file = settings.file.index;
        let source = settings.string("source")?;
        let span = source.span();

        let Some(path) = self.resolve_source(file, &source.value) else {
            self.report(file, unresolved_schema::no_copy(span, &source.value));
            return None;
        };

        let canonical = canonical_path(&path);
        if self.import_stack.contains(&canonical) {
            self.report(file, invalid_schema::import_cycle(span, &source.value));
            return None;
        }
        if self.import_stack.len() > MAX_DEPTH {
            self.report_failure(file, span, ImportFailure::TooDeep, None);
            return None;
        }

        let imported = match self.files_by_path.get(&canonical) {
            Some(&imported) => imported,
            None => self.load_new_import(file, span, &path)?,
        };

        // hcl-schema applies the draft of the root to all documents. Stored schemas rely on each having its own.
        if self.documents[imported].draft.is_some_and(|draft| draft != settings.file.draft) {
            self.report(file, unportable_schema::mixed_drafts(span));
        }
        if let Some(expected) = settings.string("sha256") {
            self.check_digest(file, &source.value, &expected, imported);
        }
        Some(imported)
    }

    /// Returns the path of the document that `file` imports, or `None` if `source` is a URL
    /// without a local copy.
    fn resolve_source(&self, file: usize, source: &str) -> Option<PathBuf> {
        if is_url(source) {
            return (self.options.local)(source).filter(|path| path.is_file());
        }

        let directory = self.schema.files[file].path.parent().unwrap_or(Path::new(""));
        Some(beside(directory, source))
    }

    /// Loads a document for the first time. If it has errors, also reports that at the `span` of
    /// the import in `file`.
    fn load_new_import(&mut self, file: usize, span: Span, path: &Path) -> Option<usize> {
        let source = match self.options.documents.read(path) {
            Ok(source) => source,
            Err(error) => {
                self.report(file, unresolved_schema::unreadable(span, &error.to_string()));
                return None;
            }
        };

        let earlier_fault_count = self.faults.len();
        let imported = self.load_document(path, &source.text);

        if let Some(FailedImport { failure, cause }) =
            self.find_failure(imported, earlier_fault_count)
        {
            self.report_failure(file, span, failure, Some(cause));
        }
        Some(imported)
    }

    /// Classifies the first error in the document `imported`, whose diagnostics start at the position
    /// `first_fault` in `faults`.
    fn find_failure(&self, imported: usize, first_fault: usize) -> Option<FailedImport> {
        let (position, (_, error)) =
            self.faults.iter().enumerate().skip(first_fault).find(|(_, (file, diagnostic))| {
                *file == imported && diagnostic.severity == Severity::Error
            })?;
        let error_with_label = |message| Related {
            file: Some(Arc::clone(&self.schema.files[imported])),
            span: error.span,
            message,
        };

        // The error can itself be about a failed import.
        let failed_import = match (self.import_failures.get(&position), error.related.first()) {
            (Some(ImportFailure::TooDeep), _) => FailedImport {
                failure: ImportFailure::TooDeep,
                cause: error_with_label("next import".to_owned()),
            },
            (Some(ImportFailure::Invalid), Some(original_error)) => {
                FailedImport { failure: ImportFailure::Invalid, cause: original_error.clone() }
            }
            _ => FailedImport {
                failure: ImportFailure::Invalid,
                cause: error_with_label(error.message.clone()),
            },
        };
        Some(failed_import)
    }

    /// Reports the import at `span`, and records the reason for the documents that import `file`.
    fn report_failure(
        &mut self,
        file: usize,
        span: Span,
        failure: ImportFailure,
        cause: Option<Related>,
    ) {
        let mut diagnostic = match failure {
            ImportFailure::TooDeep => invalid_schema::deep_import(span, MAX_DEPTH),
            ImportFailure::Invalid => invalid_schema::invalid_import(span),
        };
        diagnostic.related.extend(cause);

        self.import_failures.insert(self.faults.len(), failure);
        self.report(file, diagnostic);
    }

    /// Compares the digest of the document `imported` with the `sha256` of its import in `file`.
    fn check_digest(
        &mut self,
        file: usize,
        source: &str,
        expected: &Located<String>,
        imported: usize,
    ) {
        let actual = digest(&encode(&self.schema.files[imported].text));
        if !expected.value.trim().eq_ignore_ascii_case(&actual) {
            self.report(file, unresolved_schema::wrong_digest(expected.span(), source, &actual));
        }
    }
}
