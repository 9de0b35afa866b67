//! The schema that orders the attributes of a file, or the reason why it can't be relied on.

use super::cache::CachedSchema;
use super::reference::SchemaReference;
use super::selection::SchemaSelection;
use super::{Subject, is_unresolved};
use crate::quoting::path_for_shell;
use crate::schema::{BodyId, Schema};
use crate::syntax::document::Document;
use crate::text::PathText;
use std::sync::Arc;
use thiserror::Error;

/// A schema that was loaded completely and has no errors.
pub(crate) struct UsableSchema {
    cached: Arc<CachedSchema>,
    /// The body that describes a file's top level.
    pub(crate) root: BodyId,
}

impl UsableSchema {
    pub(crate) fn schema(&self) -> &Schema {
        &self.cached.loaded.schema
    }
}

/// The reason why a file's schema can't be used.
#[derive(Debug, Error)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the messages describe the variants")]
pub enum SchemaFailure {
    #[error("{reason}")]
    Unavailable { reason: String },
    #[error("`__schema_sha256` does not match `{path}`")]
    WrongDigest { path: String },
    #[error("an import of `{path}` is missing; run `rf schema check {}`", path_for_shell(.path))]
    MissingImport { path: String },
    #[error("`{path}` has errors; run `rf schema check {}`", path_for_shell(.path))]
    Invalid { path: String },
}

impl Subject<'_> {
    /// Returns the first schema that the document is checked against, if it has one.
    pub(crate) fn usable_schema(
        &self,
        document: Document<'_>,
    ) -> Result<Option<UsableSchema>, SchemaFailure> {
        if self.is_schema_document(document.text()) {
            return Ok(None);
        }

        let reference = SchemaReference::of(document);
        let SchemaSelection { schemas, mut unresolved } = self.select(&reference);
        if let Some(diagnostic) = unresolved.pop() {
            return Err(SchemaFailure::Unavailable { reason: diagnostic.message });
        }
        let Some(selected) = schemas.first() else { return Ok(None) };

        let cached = self
            .schemas
            .get(&selected.path, self.config)
            .map_err(|reason| SchemaFailure::Unavailable { reason })?;

        let path = || selected.path.with_slashes();
        if selected.check_digest(&reference, &cached.digest).is_some() {
            return Err(SchemaFailure::WrongDigest { path: path() });
        }
        if cached.loaded.faults.iter().any(|(_, fault)| is_unresolved(fault)) {
            return Err(SchemaFailure::MissingImport { path: path() });
        }
        if cached.loaded.errors().next().is_some() {
            return Err(SchemaFailure::Invalid { path: path() });
        }

        Ok(cached.loaded.root.map(|root| UsableSchema { cached, root }))
    }
}
