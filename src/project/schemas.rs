//! The engine of `rf schema`: loads, documents and bundles a schema, or infers one from samples.

pub(crate) use super::analyzers::schema_documents;

use super::secrets::hide_outside_files;
use super::{OpenError, Overrides, Problem};
use crate::config::ConfigError;
use crate::diagnostic::Diagnostic;
use crate::fmt::{Formatted, Formatter, canonical};
use crate::messages::unresolved_schema;
use crate::schema::find::Schemas;
use crate::schema::infer::SampleBody;
use crate::schema::load::{Loaded, Options, load};
use crate::schema::{BodyId, bundle, docs};
use crate::source::file_types::FileType;
use crate::source::path::{current_directory, in_current_directory};
use crate::source::{Documents, Source, repository_of};
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A loaded schema document.
pub(crate) struct SchemaDocument {
    /// The document.
    pub(crate) source: Source,
    /// The schema, with its errors.
    pub(crate) loaded: Loaded,
    /// The warnings about its configuration.
    pub(crate) config_warnings: Vec<ConfigError>,
}

impl SchemaDocument {
    /// Loads the document at `path`. If `strict` is set, it is read as the latest draft.
    pub(crate) fn open(path: &Path, strict: bool) -> Result<Self, OpenError> {
        let documents = Arc::new(Documents::default());
        let finder = Overrides::default().finder(&documents);
        let config = finder.for_file(path);
        let source = documents.read_up_to(path, config.max_size()).map_err(Problem::from)?;

        let errors = finder.errors();
        if !errors.is_empty() {
            return Err(errors.into());
        }

        let loaded = Schemas::new(None, strict, documents).load(path, &source.text, &config);
        Ok(Self { source, loaded, config_warnings: finder.warnings() })
    }

    /// Returns the errors in the document itself, without those in imported documents.
    pub(crate) fn errors(&self) -> Vec<Diagnostic> {
        const MAIN_DOCUMENT: usize = 0;

        let mut errors: Vec<Diagnostic> = self
            .loaded
            .faults
            .iter()
            .filter(|(document, _)| *document == MAIN_DOCUMENT)
            .map(|(_, diagnostic)| diagnostic.clone())
            .collect();

        let path = in_current_directory(&self.source.path);
        let current = current_directory();
        for error in &mut errors {
            hide_outside_files(error, repository_of(&path, &current));
        }
        errors
    }

    /// Returns the reference of the schema as Markdown, unless the schema has errors.
    pub(crate) fn to_markdown(&self) -> Option<String> {
        let root = self.valid_root()?;
        let schema = &self.loaded.schema;
        let title = schema.files.first().map_or_default(|file| schema_name(&file.path));
        Some(docs::markdown(schema, root, &title))
    }

    /// Returns the schema and its imports as one formatted document, unless the schema has errors.
    pub(crate) fn to_bundle(&self) -> Option<String> {
        let root = self.valid_root()?;
        let text = bundle::bundle(&self.loaded.schema, root, self.loaded.id.as_deref());
        Some(format_schema(text))
    }

    /// Returns the root body, if the schema has no errors and all of its imports are resolved.
    fn valid_root(&self) -> Option<BodyId> {
        let has_errors = self.loaded.errors().next().is_some();
        let has_unresolved_import =
            self.loaded.faults.iter().any(|(_, fault)| fault.lint == unresolved_schema::NAME);
        if has_errors || has_unresolved_import {
            return None;
        }
        self.loaded.root
    }
}

/// Returns the name of a schema without its extensions: `service` for `service.schema.hcl`.
fn schema_name(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.trim_suffix(".json").trim_suffix(".hcl").trim_suffix(".schema").to_owned()
}

/// Formats a generated schema.
pub(crate) fn format_schema(text: String) -> String {
    let options = canonical::Options::default();
    match Formatter::default().format(&text, FileType::HCL, options) {
        Formatted::Changed(text) => text,
        _ => text,
    }
}

/// Reason why a schema cannot be inferred.
pub(crate) enum InferError {
    /// A sample cannot be read.
    Read(Problem),
    /// A sample has syntax errors.
    Syntax(Source, Vec<Diagnostic>),
}

/// Infers a schema that all samples at `paths` conform to. If `required` is set, attributes and
/// blocks that occur in every body of a kind are required.
pub(crate) fn infer_schema(paths: &[PathBuf], required: bool) -> Result<String, InferError> {
    let read = |path: &PathBuf| Source::read(path).map_err(|error| InferError::Read(error.into()));
    let sources = paths.iter().map(read).collect::<Result<Vec<_>, _>>()?;
    let (json, native): (Vec<Source>, Vec<Source>) =
        sources.into_iter().partition(|source| FileType::of(&source.path).is_json);

    let mut native_samples = SampleBody::default();
    for source in native {
        let mut reader = Reader::default();
        let errors = reader.read(&source.text);
        if !errors.is_empty() {
            return Err(InferError::Syntax(source, errors));
        }
        let Reader { tokens, outline } = &reader;
        native_samples.add(Document::Native { text: &source.text, tokens, outline }, None);
    }

    let mut json_samples = Vec::new();
    for source in json {
        match json::parse(&source.text) {
            Ok(tree) => json_samples.push((source, tree)),
            Err(errors) => return Err(InferError::Syntax(source, errors)),
        }
    }

    let samples = with_json_samples(&native_samples, &json_samples);
    Ok(format_schema(samples.schema(required)))
}

/// Returns the `native` samples combined with those in JSON.
///
/// JSON does not distinguish blocks from attributes. This is inferred from the native samples or
/// else from the shape of the values. The JSON samples are then read again with the resulting
/// schema, as they will be when it is used.
fn with_json_samples(native: &SampleBody, json: &[(Source, json::Document)]) -> SampleBody {
    const PASSES: usize = 2;

    let mut samples = native.clone();
    if json.is_empty() {
        return samples;
    }

    for _ in 0..PASSES {
        let documents = Documents::default();
        let options = Options { strict: false, local: &|_| None, documents: &documents };
        let inferred = load(Path::new("inferred.schema.hcl"), &samples.schema(false), options);

        samples = native.clone();
        for (source, tree) in json {
            let schema = inferred.root.map(|root| (&inferred.schema, root));
            samples.add(Document::Json { text: &source.text, value: &tree.value }, schema);
        }
    }
    samples
}
