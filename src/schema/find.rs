//! Selection of the schema for a file, and validation against it.
//!
//! The schema is set on the command line, in the configuration or in the file itself, in this order
//! of precedence. Nothing is downloaded.

mod cache;
mod reference;

pub use cache::Schemas;

use super::load::{Loaded, beside};
use super::meta_schema::LANGUAGE;
use super::rules::Origin;
use super::validate::{Checked, check_document, start_of_file};
use super::{BodyId, Schema, recover};
use crate::config::Config;
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Semantics};
use crate::messages::{invalid_schema, unresolved_schema};
use crate::path::{current_directory, in_current_directory};
use crate::source::is_url;
use crate::span::Span;
use crate::syntax::document::Document;
use reference::{SchemaName, SchemaReference, name_in_invalid_json, name_in_invalid_native};
use std::path::{Path, PathBuf};

/// File that is checked in a run.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// Schemas of the run.
    pub schemas: &'a Schemas,
    /// Path of the file as displayed.
    pub path: &'a Path,
    /// Type of the file.
    pub file_type: FileType,
    /// Configuration that applies to the file.
    pub config: &'a Config,
}

/// Schema that applies to a file.
struct SelectedSchema {
    path: PathBuf,
    /// Span for diagnostics about the schema: its name in the file, or else the start of the file.
    span: Span,
    is_set_by_file: bool,
}

impl Subject<'_> {
    /// Checks a document without syntax errors against the schema that applies to it, if there is
    /// one. Schema documents are checked against the schema language.
    pub fn check(&self, document: Document<'_>) -> Checked {
        if self.is_schema_document() {
            return self.check_schema_document(document.text());
        }

        let reference = SchemaReference::of(document);
        let mut result = Checked::default();
        for selected in self.select(&reference, &mut result.diagnostics) {
            result.has_schema = true;
            self.check_against(&selected, &reference, &mut result);
        }
        result
    }

    /// Checks whether a schema of the document is the file at the absolute `path`, or imports it.
    pub(crate) fn uses(&self, document: Document<'_>, path: &Path) -> bool {
        let is_path = |candidate: &Path| in_current_directory(candidate) == path;

        for selected in self.select(&SchemaReference::of(document), &mut Vec::new()) {
            if let Ok(cached) = self.schemas.get(&selected.path, self.config)
                && cached.loaded.schema.files.iter().any(|file| is_path(&file.path))
            {
                return true;
            }

            // A schema that cannot be read has no files.
            if is_path(&selected.path) {
                return true;
            }
        }
        false
    }

    /// Calls `read` with the schema that applies to the document, if there is one, and its top level.
    pub fn with_schema<T>(
        &self,
        document: Document<'_>,
        read: impl FnOnce(&Schema, BodyId) -> T,
    ) -> Option<T> {
        if self.is_schema_document() {
            return Some(read(&LANGUAGE.schema, LANGUAGE.document));
        }

        let selected = self.select(&SchemaReference::of(document), &mut Vec::new());
        let cached = self.schemas.get(&selected.first()?.path, self.config).ok()?;
        Some(read(&cached.loaded.schema, cached.loaded.root?))
    }

    /// Checks whether the command line or the configuration gives the file a schema.
    pub(crate) fn has_given_schema(&self) -> bool {
        !self.given_locations().is_empty()
    }

    /// Returns the path of the schema that the document itself refers to, and the span of the
    /// reference.
    pub fn schema_link(&self, document: Document<'_>) -> Option<(Span, PathBuf)> {
        let name = SchemaReference::of(document).name()?;
        let path = self.resolve(&name.text?)?;
        Some((name.span, path))
    }

    /// Returns the spans of possibly sensitive values in `text`, which has syntax errors, in order.
    /// These are all values if the schema of the file has sensitive attributes.
    pub fn secrets_of_unread(&self, text: &str) -> Vec<Span> {
        let may_have_secrets = if self.is_schema_document() {
            recover::may_declare_secrets(text)
        } else {
            self.schemas_of_invalid_file(text).iter().any(|path| self.declares_secrets(path))
        };

        if may_have_secrets { recover::values(text, self.file_type.is_json) } else { Vec::new() }
    }

    fn is_schema_document(&self) -> bool {
        self.file_type.semantics() == Semantics::Schema
    }

    fn declares_secrets(&self, schema_path: &Path) -> bool {
        let cached = self.schemas.get(schema_path, self.config);
        cached.is_ok_and(|cached| cached.loaded.schema.has_secrets())
    }

    /// Returns the schemas that the document must be checked against, and reports the schemas that
    /// have no path.
    fn select(
        &self,
        reference: &SchemaReference<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Vec<SelectedSchema> {
        let given_schemas = self.given_schemas();
        if given_schemas.is_empty() {
            return Vec::from_iter(self.select_by_reference(reference, diagnostics));
        }

        let span = start_of_file(reference.document);
        let mut selected = Vec::new();
        for schema in given_schemas {
            match schema {
                Ok(path) => selected.push(SelectedSchema { path, span, is_set_by_file: false }),
                Err(url) => diagnostics.push(unresolved_schema::no_copy(span, &url)),
            }
        }
        selected
    }

    /// Returns the schema that the file itself names.
    fn select_by_reference(
        &self,
        reference: &SchemaReference<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<SelectedSchema> {
        let SchemaName { text, span } = reference.name()?;

        let Some(name) = text else {
            diagnostics.push(unresolved_schema::not_constant(span));
            return None;
        };
        let Some(path) = self.resolve(&name) else {
            diagnostics.push(unresolved_schema::no_copy(span, &name));
            return None;
        };
        Some(SelectedSchema { path, span, is_set_by_file: true })
    }

    /// Returns the paths of the schemas for a `text` with syntax errors.
    fn schemas_of_invalid_file(&self, text: &str) -> Vec<PathBuf> {
        let given_schemas = self.given_schemas();
        if !given_schemas.is_empty() {
            return given_schemas.into_iter().filter_map(Result::ok).collect();
        }

        let name = if self.file_type.is_json {
            name_in_invalid_json(text)
        } else {
            name_in_invalid_native(text)
        };
        Vec::from_iter(name.and_then(|name| self.resolve(&name)))
    }

    /// Returns the paths of the schemas that the command line or the configuration sets for the
    /// file. URLs without a local copy are returned as errors.
    fn given_schemas(&self) -> Vec<Result<PathBuf, String>> {
        let mut schemas = Vec::new();
        for location in self.given_locations() {
            let schema = match location.to_str() {
                Some(url) if is_url(url) => self.resolve(url).ok_or_else(|| url.to_owned()),
                _ => Ok(location),
            };

            // Several entries can select the same schema.
            if !schemas.contains(&schema) {
                schemas.push(schema);
            }
        }
        schemas
    }

    /// Returns the paths and URLs that the command line, or else the configuration, sets for the file.
    fn given_locations(&self) -> Vec<PathBuf> {
        if let Some(location) = &self.schemas.given
            && self.file_type.semantics() != Semantics::Rootform
        {
            return vec![location.clone()];
        }

        // Most configurations have no schemas, and then the absolute path is not needed.
        if self.config.settings.schemas.is_empty() {
            return Vec::new();
        }

        let path = in_current_directory(self.path);
        self.config.schemas_for(&path).map(|location| displayed_path(&location.value)).collect()
    }

    /// Returns the path of the schema that the file refers to as `name`, or `None` if it is a URL
    /// without a local copy.
    fn resolve(&self, name: &str) -> Option<PathBuf> {
        if is_url(name) {
            let copy = self.config.local_schema(name).filter(|path| path.is_file())?;
            return Some(displayed_path(&copy));
        }

        let directory = self.path.parent().unwrap_or(Path::new(""));
        Some(beside(directory, name))
    }

    fn check_schema_document(&self, text: &str) -> Checked {
        let cached = self.schemas.get_or_load(self.path, self.config, || Ok(text.to_owned()));
        if let Ok(cached) = cached
            && cached.loaded.text() == Some(text)
        {
            return results_for_main_document(&cached.loaded);
        }

        // The text differs from the cached text while fixes are applied, or if the file was changed.
        results_for_main_document(&self.schemas.load(self.path, text, self.config))
    }

    /// Checks the document of `reference` against one schema, and adds to `result`.
    fn check_against(
        &self,
        selected: &SelectedSchema,
        reference: &SchemaReference<'_>,
        result: &mut Checked,
    ) {
        let cached = match self.schemas.get(&selected.path, self.config) {
            Ok(cached) => cached,
            Err(reason) => {
                result.diagnostics.push(unresolved_schema::unreadable(selected.span, &reason));
                return;
            }
        };
        let loaded = &cached.loaded;

        // Sensitive values are hidden even if the schema cannot be used otherwise.
        let checked = match loaded.root {
            Some(root) => check_document(reference.document, &loaded.schema, root),
            None => Checked::default(),
        };
        result.sensitive.extend(checked.sensitive);

        if let Some(wrong_digest) = selected.check_digest(reference, &cached.digest) {
            result.diagnostics.push(wrong_digest);
            return;
        }
        if let Some(not_checked) = selected.report_errors(loaded) {
            result.diagnostics.push(not_checked);
            return;
        }

        result.diagnostics.extend(selected.report_unresolved_parts(loaded));
        result.diagnostics.extend(checked.diagnostics);
    }
}

impl SelectedSchema {
    /// Compares the digest of the schema with `__schema_sha256`, if the file sets it.
    fn check_digest(&self, reference: &SchemaReference<'_>, actual: &str) -> Option<Diagnostic> {
        let expected = reference.digest()?;

        // If the file names a schema, its digest does not apply to the schemas that replace it.
        if !self.is_set_by_file && reference.name().is_some() {
            return None;
        }
        if expected.text.trim().eq_ignore_ascii_case(actual) {
            return None;
        }

        Some(unresolved_schema::wrong_digest(expected.span, &self.path.to_string_lossy(), actual))
    }

    /// Reports that the file is not checked, if the schema has errors.
    fn report_errors(&self, loaded: &Loaded) -> Option<Diagnostic> {
        let (file, first_error) = loaded.errors().next()?;

        let path = self.path.to_string_lossy();
        let diagnostic = if loaded.errors().all(|(_, error)| is_unresolved(error)) {
            unresolved_schema::not_checked(self.span, &path)
        } else {
            invalid_schema::not_checked(self.span, &path)
        };
        Some(with_cause(diagnostic, &loaded.schema, *file, first_error))
    }

    /// Reports that the file is only partly checked, if an import of the schema is not available.
    fn report_unresolved_parts(&self, loaded: &Loaded) -> Option<Diagnostic> {
        let (file, cause) = loaded.faults.iter().find(|(_, fault)| is_unresolved(fault))?;

        let path = self.path.to_string_lossy();
        let diagnostic = unresolved_schema::partly_checked(self.span, &path, cause.help.as_deref());
        Some(with_cause(diagnostic, &loaded.schema, *file, cause))
    }
}

fn is_unresolved(diagnostic: &Diagnostic) -> bool {
    diagnostic.lint == unresolved_schema::NAME
}

/// Returns `diagnostic` with a reference to its `cause` in the document with the index `file`.
fn with_cause(
    diagnostic: Diagnostic,
    schema: &Schema,
    file: usize,
    cause: &Diagnostic,
) -> Diagnostic {
    schema.pointed(diagnostic, Some(Origin { file, span: cause.span }), &cause.message)
}

/// Returns the diagnostics about a schema document itself, without the diagnostics in its imports.
fn results_for_main_document(loaded: &Loaded) -> Checked {
    let faults = loaded.faults.iter().filter(|(file, _)| *file == 0);
    Checked {
        diagnostics: faults.map(|(_, diagnostic)| diagnostic.clone()).collect(),
        sensitive: loaded.secrets().to_vec(),
        has_schema: true,
    }
}

/// Returns the absolute `path` as displayed: relative if it is inside of the current directory.
fn displayed_path(path: &Path) -> PathBuf {
    path.strip_prefix(current_directory()).unwrap_or(path).to_owned()
}
