//! Selection of the schemas for a file.
//!
//! The command line takes precedence over the configuration. A schema that one of the two sets is called
//! *given*. Only a file without given schemas can name its own, as with `__schema = "service.schema.hcl"`.
//!
//! Nothing is downloaded: a URL needs a local copy.

use super::Subject;
use super::reference::{SchemaName, SchemaReference, name_in_invalid_json, name_in_invalid_native};
use crate::diagnostic::Diagnostic;
use crate::messages::unresolved_schema;
use crate::schema::load::beside;
use crate::schema::validate::start_of_file;
use crate::source::file_types::Semantics;
use crate::source::is_url;
use crate::source::path::{current_directory, in_current_directory};
use crate::span::Span;
use std::path::{Path, PathBuf};

/// The schemas that are set for a file.
#[derive(Default)]
pub(super) struct SchemaSelection {
    pub(super) schemas: Vec<SelectedSchema>,
    /// A diagnostic for each schema that has no path, such as a URL without a local copy.
    pub(super) unresolved: Vec<Diagnostic>,
}

/// Schema that applies to a file.
pub(super) struct SelectedSchema {
    pub(super) path: PathBuf,
    /// Span for diagnostics about the schema: its name in the file, or else the start of the file.
    pub(super) span: Span,
    pub(super) setter: SchemaSetter,
}

/// What has set the schema of a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaSetter {
    /// The command line or the configuration.
    Run,
    File,
}

/// A schema that the command line or the configuration sets.
#[derive(PartialEq, Eq)]
enum GivenSchema {
    Local(PathBuf),
    UrlWithoutCopy(String),
}

impl Subject<'_> {
    /// Returns the schemas that the document of `reference` must be checked against.
    pub(super) fn select(&self, reference: &SchemaReference<'_>) -> SchemaSelection {
        let given_schemas = self.given_schemas();
        if given_schemas.is_empty() {
            return self.select_by_reference(reference);
        }

        let span = start_of_file(reference.document);
        let mut selection = SchemaSelection::default();
        for schema in given_schemas {
            match schema {
                GivenSchema::Local(path) => {
                    selection.schemas.push(SelectedSchema {
                        path,
                        span,
                        setter: SchemaSetter::Run,
                    });
                }
                GivenSchema::UrlWithoutCopy(url) => {
                    selection.unresolved.push(unresolved_schema::no_copy(span, &url));
                }
            }
        }
        selection
    }

    /// Selects the schema that the file itself names, if it names one.
    fn select_by_reference(&self, reference: &SchemaReference<'_>) -> SchemaSelection {
        let mut selection = SchemaSelection::default();
        let Some(SchemaName { text, span }) = reference.name() else { return selection };

        let Some(name) = text else {
            selection.unresolved.push(unresolved_schema::not_constant(span));
            return selection;
        };
        match self.resolve(&name) {
            Some(path) => {
                selection.schemas.push(SelectedSchema { path, span, setter: SchemaSetter::File });
            }
            None => selection.unresolved.push(unresolved_schema::no_copy(span, &name)),
        }
        selection
    }

    /// Returns the paths of the schemas for a `text` with syntax errors.
    pub(super) fn schemas_of_invalid_file(&self, text: &str) -> Vec<PathBuf> {
        if self.has_given_schema() {
            return self.given_paths();
        }

        let name = if self.file_type.is_json {
            name_in_invalid_json(text)
        } else {
            name_in_invalid_native(text)
        };
        Vec::from_iter(name.and_then(|name| self.resolve(&name)))
    }

    /// Returns the paths of the [given schemas](Self::given_schemas) that have a local copy.
    pub(super) fn given_paths(&self) -> Vec<PathBuf> {
        self.given_schemas().into_iter().filter_map(GivenSchema::into_path).collect()
    }

    /// Returns the schemas that the command line or the configuration sets for the file, each once.
    fn given_schemas(&self) -> Vec<GivenSchema> {
        let mut schemas = Vec::new();
        for location in self.given_locations() {
            let schema = match location.to_str() {
                Some(url) if is_url(url) => match self.resolve(url) {
                    Some(copy) => GivenSchema::Local(copy),
                    None => GivenSchema::UrlWithoutCopy(url.to_owned()),
                },
                _ => GivenSchema::Local(location),
            };

            // Several entries can select the same schema.
            if !schemas.contains(&schema) {
                schemas.push(schema);
            }
        }
        schemas
    }

    /// Returns the paths and URLs that the command line, or else the configuration, sets for the file.
    pub(super) fn given_locations(&self) -> Vec<PathBuf> {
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
    pub(super) fn resolve(&self, name: &str) -> Option<PathBuf> {
        if is_url(name) {
            let copy = self.config.local_schema(name).filter(|path| path.is_file())?;
            return Some(displayed_path(&copy));
        }

        let directory = self.path.parent().unwrap_or(Path::new(""));
        Some(beside(directory, name))
    }
}

impl GivenSchema {
    fn into_path(self) -> Option<PathBuf> {
        match self {
            Self::Local(path) => Some(path),
            Self::UrlWithoutCopy(_) => None,
        }
    }
}

/// Returns the absolute `path` as displayed: relative if it is inside of the current directory.
fn displayed_path(path: &Path) -> PathBuf {
    path.trim_prefix(current_directory()).to_owned()
}
