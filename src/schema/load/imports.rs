//! Loading of imported documents, and verification of their digests.

use super::reading::Reading;
use super::{Import, Loader, MAX_DEPTH};
use crate::diagnostic::{Diagnostic, Related, Severity};
use crate::messages::{invalid_schema, unresolved_schema};
use crate::schema::match_body::check;
use crate::schema::meta_schema::LANGUAGE;
use crate::source::is_url;
use crate::source::raw_bytes::encode;
use crate::span::Span;
use crate::syntax::document::Block;
use sha2::{Digest, Sha256};
use std::fmt::Write as _;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

/// Returns the SHA-256 digest of `bytes` in lower-case hexadecimal digits.
pub fn digest(bytes: &[u8]) -> String {
    let mut out = String::new();
    for byte in Sha256::digest(bytes) {
        // Writing to a string cannot fail.
        let _ = write!(out, "{byte:02x}");
    }
    out
}

impl Loader<'_> {
    pub(super) fn import(&mut self, reading: &Reading<'_>, block: &Block<'_>) {
        let file = reading.file;
        let Some(alias) = block.labels.first() else { return };
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.import);
        if self.documents[file].aliases.contains_key(&*alias.text) {
            let diagnostic = invalid_schema::duplicate(alias.span, "import", &alias.text, None);
            return self.fault(file, diagnostic);
        }

        let document = self.imported(reading, &found, block);
        let name = alias.text.to_string();
        if let Some(of) = document {
            self.imports.push(Import { by: file, alias: name.clone(), of });
        }
        self.documents[file].aliases.insert(name, document);
    }

    fn imported(
        &mut self,
        reading: &Reading<'_>,
        found: &crate::schema::match_body::BodyContents<'_, '_>,
        block: &Block<'_>,
    ) -> Option<usize> {
        let file = reading.file;
        let source = reading.text(found, "source")?;
        let name = &source.value;
        let span = source.origin.map_or(block.header, |origin| origin.span);
        let Some(path) = self.path_of(file, name) else {
            self.fault(file, unresolved_schema::no_copy(span, name));
            return None;
        };

        let canonical = std::fs::canonicalize(&path).unwrap_or_else(|_| path.clone());
        if self.stack.contains(&canonical) {
            self.fault(file, invalid_schema::import_cycle(span, name));
            return None;
        }
        if self.stack.len() > MAX_DEPTH {
            self.fail_import(file, span, Failure::TooDeep, None);
            return None;
        }

        let wanted = reading.text(found, "sha256");
        let of = match self.known.get(&canonical) {
            Some(of) => *of,
            None => match self.options.documents.read(&path) {
                Ok(source) => {
                    let before = self.faults.len();
                    let of = self.document(&path, &source.text);
                    self.report_imported_errors(file, span, of, before);
                    of
                }
                Err(error) => {
                    self.fault(file, unresolved_schema::unreadable(span, &error.to_string()));
                    return None;
                }
            },
        };

        if let Some(wanted) = wanted {
            let actual = digest(&encode(&self.schema.files[of].text));
            if !wanted.value.trim().eq_ignore_ascii_case(&actual) {
                let at = wanted.origin.map_or(span, |origin| origin.span);
                self.fault(file, unresolved_schema::wrong_digest(at, name, &actual));
            }
        }
        Some(of)
    }

    /// Returns the path of the document that is imported as `name`, or `None` if it is a URL
    /// without a local copy.
    fn path_of(&self, file: usize, name: &str) -> Option<PathBuf> {
        if is_url(name) {
            return (self.options.local)(name).filter(|path| path.is_file());
        }
        let directory = self.schema.files[file].path.parent().unwrap_or(Path::new(""));
        Some(beside(directory, name))
    }

    /// Reports errors in an imported document at the `import` block.
    fn report_imported_errors(&mut self, file: usize, span: Span, of: usize, before: usize) {
        let is_error =
            |(at, fault): &(usize, Diagnostic)| *at == of && fault.severity() == Severity::Error;
        let Some(position) = (before..self.faults.len()).find(|at| is_error(&self.faults[*at]))
        else {
            return;
        };

        let (_, fault) = &self.faults[position];
        let failure = self.import_failures.get(&position).copied();
        let in_imported = |message| Related {
            file: Some(Arc::clone(&self.schema.files[of])),
            span: fault.span,
            message,
        };
        let cause = match (failure, fault.related.first()) {
            (Some(Failure::TooDeep), _) => in_imported("next import".to_owned()),
            // For a chain of invalid imports, refer to the original error.
            (Some(Failure::Invalid), Some(original)) => original.clone(),
            _ => in_imported(fault.message.clone()),
        };

        // If the imports are nested too deeply, no single document is invalid.
        self.fail_import(file, span, failure.unwrap_or(Failure::Invalid), Some(cause));
    }

    fn fail_import(&mut self, file: usize, span: Span, failure: Failure, cause: Option<Related>) {
        let mut diagnostic = match failure {
            Failure::TooDeep => invalid_schema::deep_import(span, MAX_DEPTH),
            Failure::Invalid => invalid_schema::invalid_import(span),
        };
        diagnostic.related.extend(cause);
        self.import_failures.insert(self.faults.len(), failure);
        self.fault(file, diagnostic);
    }
}

/// Reason why a document that was found cannot be imported.
#[derive(Clone, Copy)]
pub(super) enum Failure {
    TooDeep,
    Invalid,
}

/// Returns the path of `name` relative to `directory`. Removes `..` components if the result is the
/// same file.
pub fn beside(directory: &Path, name: &str) -> PathBuf {
    let path = directory.join(name);
    if !name.contains("..") {
        return path;
    }

    let mut short = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir
                if matches!(short.components().next_back(), Some(Component::Normal(_))) =>
            {
                short.pop();
            }
            part => short.push(part),
        }
    }

    let canonical = |path: &Path| std::fs::canonicalize(path).ok();
    // After a symbolic link, `..` does not lead back to the same directory.
    if canonical(&short).is_some_and(|at| Some(at) == canonical(&path)) { short } else { path }
}
