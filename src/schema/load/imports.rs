//! Loading of imported documents, and verification of their digests.
//!
//! ```hcl
//! import "network" {
//!   source = "network.schema.hcl"
//!   sha256 = "9f86d081…"
//! }
//! ```

use super::document::canonical_path;
use super::settings::{ParsedSchemaFile, SchemaSettings};
use super::{Import, SchemaLoader};
use crate::diagnostic::{Related, Severity};
use crate::messages::{invalid_schema, unresolved_schema};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::Located;
use crate::source::is_url;
use crate::source::raw_bytes::encode;
use crate::span::Span;
use crate::syntax::document::Block;
use sha2::{Digest, Sha256};
use std::fmt::Write as _;
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested imports.
const MAX_DEPTH: usize = 16;

/// Reason why a document that was found cannot be imported.
#[derive(Clone, Copy)]
pub(super) enum ImportFailure {
    TooDeep,
    Invalid,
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
        if let Some(imported) = imported {
            self.imports.push(Import { by: file.index, alias: alias.clone(), of: imported });
        }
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

        let first_error = (earlier_fault_count..self.faults.len()).find(|&position| {
            let (fault_file, fault) = &self.faults[position];
            *fault_file == imported && fault.severity() == Severity::Error
        });
        if let Some(position) = first_error {
            self.report_imported_error(file, span, position);
        }
        Some(imported)
    }

    /// Reports that the import at `span` fails, because of the error at `position` in `faults`.
    fn report_imported_error(&mut self, file: usize, span: Span, position: usize) {
        let (imported, error) = &self.faults[position];
        let error_with_label = |message| Related {
            file: Some(Arc::clone(&self.schema.files[*imported])),
            span: error.span,
            message,
        };

        // The error can itself be about a failed import.
        let nested_failure = self.import_failures.get(&position).copied();
        let cause = match (nested_failure, error.related.first()) {
            (Some(ImportFailure::TooDeep), _) => error_with_label("next import".to_owned()),
            // For a chain of invalid imports, refer to the original error.
            (Some(ImportFailure::Invalid), Some(original)) => original.clone(),
            _ => error_with_label(error.message.clone()),
        };

        // If the imports are nested too deeply, no single document is invalid.
        let failure = nested_failure.unwrap_or(ImportFailure::Invalid);
        self.report_failure(file, span, failure, Some(cause));
    }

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

/// Returns the SHA-256 digest of `bytes` in lower-case hexadecimal digits.
pub fn digest(bytes: &[u8]) -> String {
    let mut hex = String::new();
    for byte in Sha256::digest(bytes) {
        // Writing to a string cannot fail.
        let _ = write!(hex, "{byte:02x}");
    }
    hex
}

/// Returns the path of `name` relative to `directory`. Removes `..` components if the result is the
/// same file.
pub fn beside(directory: &Path, name: &str) -> PathBuf {
    let path = directory.join(name);
    if !name.contains("..") {
        return path;
    }

    // After a symbolic link, `..` does not lead back to the same directory.
    let shortened = collapse_parent_components(&path);
    if is_same_file(&shortened, &path) { shortened } else { path }
}

/// Turns `a/./b/../c` into `a/c`, without asking the file system.
fn collapse_parent_components(path: &Path) -> PathBuf {
    let mut collapsed = PathBuf::new();
    for component in path.components() {
        let follows_name = matches!(collapsed.components().next_back(), Some(Component::Normal(_)));
        match component {
            Component::CurDir => {}
            Component::ParentDir if follows_name => {
                collapsed.pop();
            }
            _ => collapsed.push(component),
        }
    }
    collapsed
}

fn is_same_file(first: &Path, second: &Path) -> bool {
    let Ok(first) = fs::canonicalize(first) else { return false };
    fs::canonicalize(second).is_ok_and(|second| first == second)
}
