//! Validation of a file against the schemas that apply to it.
//!
//! The module `selection` decides which schemas these are. A file is not checked against a schema that
//! has errors, or whose digest differs from the `__schema_sha256` in the file.

mod cache;
mod reference;
mod selection;
mod usable;

pub(crate) use cache::Schemas;
pub use usable::SchemaFailure;
pub(crate) use usable::UsableSchema;

use super::load::Loaded;
use super::meta_schema::LANGUAGE;
use super::rules::Origin;
use super::validate::{Checked, check_document};
use super::{BodyId, Schema, recover};
use crate::config::Config;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::Omissions;
use crate::messages::near_limit::Threshold;
use crate::messages::{invalid_schema, unresolved_schema};
use crate::source::file_types::{FileType, Semantics};
use crate::source::path::in_current_directory;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::text::PathText;
use reference::{SchemaReference, names_draft};
use selection::{SchemaSelection, SchemaSetter, SelectedSchema};
use std::path::{Path, PathBuf};

/// The index of a schema document itself in [`Schema::files`]. Its imports follow.
const MAIN_DOCUMENT: usize = 0;

/// File that is checked in a run.
#[derive(Clone, Copy)]
pub(crate) struct Subject<'a> {
    /// Schemas of the run.
    pub(crate) schemas: &'a Schemas,
    /// Path of the file as displayed.
    pub(crate) path: &'a Path,
    /// Type of the file.
    pub(crate) file_type: FileType,
    /// Configuration that applies to the file.
    pub(crate) config: &'a Config,
}

impl Subject<'_> {
    /// Checks a document without syntax errors against the schema that applies to it, if there is
    /// one. Schema documents are checked against the schema language. Records the attributes whose rules could
    /// not be applied.
    pub(crate) fn check(
        &self,
        document: Document<'_>,
        threshold: Threshold,
        omissions: &mut Omissions,
    ) -> Checked {
        if self.is_schema_document(document.text()) {
            return self.check_schema_document(document.text());
        }

        let reference = SchemaReference::of(document);
        let SchemaSelection { schemas, unresolved } = self.select(&reference);

        let mut result = Checked {
            diagnostics: unresolved,
            sensitive: Vec::new(),
            has_schema: !schemas.is_empty(),
        };
        for schema in &schemas {
            let checked = self.check_against(schema, &reference, threshold, omissions);
            result.diagnostics.extend(checked.diagnostics);
            result.sensitive.extend(checked.sensitive);
        }
        result
    }

    /// Returns the absolute paths of the document's schemas and their imports. For a schema, these are its imports.
    pub(crate) fn schema_files(&self, document: Document<'_>) -> Vec<PathBuf> {
        if self.is_schema_document(document.text()) {
            return self.with_imports(self.path).split_off(MAIN_DOCUMENT + 1);
        }

        let selected = self.select(&SchemaReference::of(document)).schemas;
        selected.iter().flat_map(|schema| self.with_imports(&schema.path)).collect()
    }

    /// Checks whether the document or its schema has an import that can't be resolved. [`Self::schema_files`] doesn't
    /// list such an import.
    pub(crate) fn has_unresolved_import(&self, document: Document<'_>) -> bool {
        let is_incomplete = |schema: &Path| {
            self.schemas.get(schema, self.config).is_ok_and(|cached| {
                cached.loaded.faults.iter().any(|(_, fault)| fault.lint == unresolved_schema::NAME)
            })
        };

        if self.is_schema_document(document.text()) {
            return is_incomplete(self.path);
        }
        let selected = self.select(&SchemaReference::of(document)).schemas;
        selected.iter().any(|schema| is_incomplete(&schema.path))
    }

    /// Returns the absolute path of a schema, followed by those of its imports if it can be read.
    fn with_imports(&self, schema: &Path) -> Vec<PathBuf> {
        let mut paths = vec![in_current_directory(schema)];
        if let Ok(cached) = self.schemas.get(schema, self.config) {
            let imports = cached.loaded.schema.files.iter().skip(MAIN_DOCUMENT + 1);
            paths.extend(imports.map(|file| in_current_directory(&file.path)));
        }
        paths
    }

    /// Calls `read` with the schema that applies to the document, if there is one, and its top level.
    pub(crate) fn with_schema<T>(
        &self,
        document: Document<'_>,
        read: impl FnOnce(&Schema, BodyId) -> T,
    ) -> Option<T> {
        if self.is_schema_document(document.text()) {
            return Some(read(&LANGUAGE.schema, LANGUAGE.document));
        }

        let selected = self.select(&SchemaReference::of(document)).schemas;
        let cached = self.schemas.get(&selected.first()?.path, self.config).ok()?;
        Some(read(&cached.loaded.schema, cached.loaded.root?))
    }

    /// Like [`Self::with_schema`], for each schema of a file that isn't a schema itself. Invalid JSON has no `document`.
    pub(crate) fn map_schemas<T>(
        &self,
        text: &str,
        document: Option<Document<'_>>,
        read: impl Fn(&Schema, BodyId) -> T,
    ) -> Vec<T> {
        if self.is_schema_document(text) {
            return Vec::new();
        }

        let selected = document.map(|document| self.select(&SchemaReference::of(document)).schemas);
        let paths = match selected {
            Some(selected) => selected.into_iter().map(|schema| schema.path).collect(),
            None => self.schemas_of_invalid_file(text),
        };
        let schemas = paths.iter().filter_map(|path| self.schemas.get(path, self.config).ok());
        schemas
            .filter_map(|cached| Some(read(&cached.loaded.schema, cached.loaded.root?)))
            .collect()
    }

    /// Checks whether the command line or the configuration gives the file a schema.
    pub(crate) fn has_given_schema(&self) -> bool {
        !self.given_locations().is_empty()
    }

    /// Returns the path of the schema that the document itself refers to, and the span of the
    /// reference.
    pub(crate) fn schema_link(&self, document: Document<'_>) -> Option<(Span, PathBuf)> {
        let name = SchemaReference::of(document).name()?;
        let path = self.resolve(&name.text?)?;
        Some((name.span, path))
    }

    /// Returns the spans of possibly sensitive values in `text`, which has syntax errors, in order.
    /// These are all values if the schema of the file has sensitive attributes.
    pub(crate) fn secrets_of_unread(&self, text: &str) -> Vec<Span> {
        let may_have_secrets = if self.is_schema_document(text) {
            recover::may_declare_secrets(text)
        } else {
            self.schemas_of_invalid_file(text).iter().any(|path| self.may_declare_secrets(path))
        };

        if may_have_secrets { recover::values(text, self.file_type.is_json) } else { Vec::new() }
    }

    pub(crate) fn is_schema_document(&self, text: &str) -> bool {
        // `--schema schema.hcl` and `files = ["*.hcl"]` also select the schema itself, whatever its name.
        let includes_file =
            |schema: &PathBuf| self.with_imports(schema).contains(&in_current_directory(self.path));
        let semantics = self.file_type.semantics();
        semantics == Semantics::Schema
            || (semantics == Semantics::Unknown && names_draft(text, self.file_type.is_json))
            || (may_be_schema(self.file_type, text) && self.given_paths().iter().any(includes_file))
    }

    /// Checks whether a schema has sensitive attributes, or exists but can't be read.
    fn may_declare_secrets(&self, schema_path: &Path) -> bool {
        match self.schemas.get(schema_path, self.config) {
            Ok(cached) => cached.loaded.schema.has_secrets(),
            Err(_) => schema_path.is_file(),
        }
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

    /// Checks the document of `reference` against one schema.
    fn check_against(
        &self,
        selected: &SelectedSchema,
        reference: &SchemaReference<'_>,
        threshold: Threshold,
        omissions: &mut Omissions,
    ) -> Checked {
        let cached = match self.schemas.get(&selected.path, self.config) {
            Ok(cached) => cached,
            Err(reason) => {
                let is_configured =
                    selected.setter == SchemaSetter::Run && self.schemas.given.is_none();
                let unreadable = if is_configured {
                    unresolved_schema::unreadable_in_configuration(selected.span, &reason)
                } else {
                    unresolved_schema::unreadable(selected.span, &reason)
                };

                // The reference to the schema stays visible, since the error points at it.
                let mut sensitive = Vec::new();
                if self.may_declare_secrets(&selected.path) {
                    sensitive = recover::values(reference.document.text(), self.file_type.is_json);
                    sensitive.retain(|value| !value.overlaps(selected.span));
                }
                return Checked { diagnostics: vec![unreadable], sensitive, ..Checked::default() };
            }
        };
        let loaded = &cached.loaded;

        // The check also runs for a schema that cannot be used, so that sensitive values are hidden.
        let mut checked = match loaded.root {
            Some(root) => {
                check_document(reference.document, &loaded.schema, root, threshold, omissions)
            }
            None => Checked::default(),
        };

        if let Some(wrong_digest) = selected.check_digest(reference, &cached.digest) {
            checked.diagnostics = vec![wrong_digest];
        } else if let Some(not_checked) = selected.check_validity(loaded) {
            checked.diagnostics = vec![not_checked];
        } else if let Some(partly_checked) = selected.check_completeness(loaded) {
            checked.diagnostics.insert(0, partly_checked);
        }
        checked
    }
}

/// Checks quickly whether a file could be a schema. One with a plain name, like `schema.hcl`, has to mention a `body`.
pub(crate) fn may_be_schema(file_type: FileType, text: &str) -> bool {
    match file_type.semantics() {
        Semantics::Schema => true,
        Semantics::Unknown => text.contains("body"),
        Semantics::Rootform | Semantics::Terraform | Semantics::Terragrunt => false,
    }
}

impl SelectedSchema {
    /// Compares the digest of the schema with `__schema_sha256`, if the file sets it.
    fn check_digest(&self, reference: &SchemaReference<'_>, actual: &str) -> Option<Diagnostic> {
        let expected = reference.digest()?;

        // If the file names a schema, its digest does not apply to the schemas that replace it.
        if self.setter == SchemaSetter::Run && reference.name().is_some() {
            return None;
        }
        if expected.text.trim().eq_ignore_ascii_case(actual) {
            return None;
        }

        Some(unresolved_schema::wrong_digest(expected.span, &self.path.to_slash_lossy(), actual))
    }

    /// Returns a diagnostic that the file is not checked, if the schema has errors.
    fn check_validity(&self, loaded: &Loaded) -> Option<Diagnostic> {
        let (file, first_error) = loaded.errors().next()?;

        let path = self.path.to_slash_lossy();
        let diagnostic = if loaded.errors().all(|(_, error)| is_unresolved(error)) {
            unresolved_schema::not_checked(self.span, &path)
        } else {
            invalid_schema::not_checked(self.span, &path, first_error)
        };
        Some(with_cause(diagnostic, &loaded.schema, *file, first_error))
    }

    /// Returns a diagnostic that the file is only partly checked, if an import is not available.
    fn check_completeness(&self, loaded: &Loaded) -> Option<Diagnostic> {
        let (file, cause) = loaded.faults.iter().find(|(_, fault)| is_unresolved(fault))?;

        let path = self.path.to_slash_lossy();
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
    let faults = loaded.faults.iter().filter(|(file, _)| *file == MAIN_DOCUMENT);
    Checked {
        diagnostics: faults.map(|(_, diagnostic)| diagnostic.clone()).collect(),
        sensitive: loaded.secrets().to_vec(),
        has_schema: true,
    }
}
