//! The providers that a dialect declares, with their schemas.

use crate::db::{Files, parent};
use crate::diagnostic::facts::Note;
use crate::diagnostic::omission::SchemaLimit;
use crate::languages::rootform::grammar::{STRUCTURE, Structure};
use crate::languages::rootform::value::{constraint_fault, provider_fault};
use crate::providers::{
    DefinitionKind, NoSchema, ProviderCatalog, ProviderSchema, SchemaMember, UsedProvider,
    VersionFit, address, fallback_constraint,
};
use crate::schema::evaluate::value_of;
use crate::schema::{BodyId, match_body};
use crate::semantic::eval::Value;
use crate::span::{Name, Span};
use crate::syntax::document::{Block, Document, Item};
use crate::version::VersionConstraint;
use std::path::Path;
use std::sync::Arc;

/// A `provider` block of a dialect.
///
/// ```hcl
/// dialect "cloud" {
///   provider "hashicorp/aws" { version = ">= 6.0.0" }
/// }
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ProviderBinding {
    pub(crate) address: String,
    /// The span of the address in the manifest, without its quotes.
    pub(super) span: Span,
    versions: VersionConstraint,
}

impl ProviderBinding {
    /// Reads the `provider` blocks of a manifest. Returns `None` if any of them is invalid.
    pub(crate) fn read_all(document: Document<'_>) -> Option<Box<[Self]>> {
        let Structure { schema, file, .. } = &*STRUCTURE;
        let dialect_schema = schema.body(schema.body(*file).block("dialect")?.body);
        let provider_schema = dialect_schema.block("provider")?.body;

        let mut bindings = Vec::new();
        for dialect in document.top_level().blocks("dialect", 1) {
            for item in document.items(dialect.to_block().body, schema, dialect_schema) {
                if let Item::Block(block) = item {
                    bindings.push(Self::read(document, &block, provider_schema)?);
                }
            }
        }
        Some(bindings.into())
    }

    /// Returns a binding that accepts all versions of the provider at `address`.
    pub(crate) fn in_any_version(address: &str) -> Self {
        Self {
            address: address.to_owned(),
            span: Span::at(0),
            versions: VersionConstraint::default(),
        }
    }

    fn read(document: Document<'_>, block: &Block<'_>, provider_schema: BodyId) -> Option<Self> {
        let Name { text: source, span } = block.labels.first()?;
        if provider_fault(source).is_some() {
            return None;
        }

        let body = match_body::check(document, block.body, &STRUCTURE.schema, provider_schema);
        let Value::String(constraint) =
            value_of(document.text(), body.attribute("version")?.value)?
        else {
            return None;
        };
        if constraint_fault(&constraint).is_some() {
            return None;
        }

        let versions = VersionConstraint::parse(&constraint).ok()?;
        Some(Self { address: address(source), span: document.without_quotes(*span), versions })
    }

    /// Returns the provider with its schema, for the manifest at `path`.
    pub(crate) fn resolve(&self, path: &Path, files: Files<'_>) -> UsedProvider {
        let catalog = ProviderCatalog::for_file(path, files);
        let choose =
            |versions| catalog.choose(&self.address, parent(path), files, || vec![versions]);

        // For a major version that is newer than all schemas, the newest built-in schema is used.
        let mut schema = choose(self.versions.clone());
        if schema.is_err()
            && let Some(newest) = fallback_constraint(&self.address, &self.versions)
        {
            schema = choose(newest);
        }

        UsedProvider {
            address: self.address.clone(),
            versions: vec![self.versions.clone()],
            schema,
        }
    }

    /// Checks whether a type has the prefix of this provider.
    pub(crate) fn owns(&self, type_name: &str) -> bool {
        owns(&self.address, type_name)
    }
}

/// The providers of a dialect.
#[derive(Default)]
pub(crate) struct DialectProviders {
    pub(crate) with_schema: Vec<Arc<ProviderSchema>>,
    without_schema: Vec<ProviderWithoutSchema>,
    /// The addresses of the providers whose schema describes an older major version.
    outdated: Vec<String>,
    /// The allowed versions of each provider in `with_schema`.
    versions: Vec<Vec<VersionConstraint>>,
}

struct ProviderWithoutSchema {
    address: String,
    cause: NoSchema,
}

/// A resource type or a data source, as one provider defines it.
pub(crate) struct TypeDefinition<'p> {
    pub(crate) provider: &'p ProviderSchema,
    pub(crate) schema: Arc<SchemaMember>,
}

impl DialectProviders {
    pub(crate) fn new(uses: Vec<UsedProvider>) -> Self {
        let mut providers = Self::default();
        for UsedProvider { address, versions, schema } in uses {
            match schema {
                Ok(provider) => {
                    if provider.fit == VersionFit::Uncertain
                        && requires_newer_major(&versions, &provider)
                    {
                        providers.outdated.push(provider.address().to_owned());
                    }
                    providers.with_schema.push(provider);
                    providers.versions.push(versions);
                }
                Err(cause) => {
                    providers.without_schema.push(ProviderWithoutSchema { address, cause });
                }
            }
        }
        providers
    }

    /// Returns the definitions of a type in all providers that have it.
    pub(crate) fn definitions(
        &self,
        kind: DefinitionKind,
        type_name: &str,
    ) -> Vec<TypeDefinition<'_>> {
        self.with_schema
            .iter()
            .filter_map(|provider| {
                Some(TypeDefinition { provider, schema: provider.get(kind, type_name)? })
            })
            .collect()
    }

    /// Checks whether the schema for a type describes an older major version, in which anything may differ. Only
    /// misspellings are reported then.
    pub(super) fn is_outdated(&self, type_name: &str) -> bool {
        self.outdated.iter().any(|address| owns(address, type_name))
    }

    /// Checks whether a provider without a schema may have this type.
    pub(crate) fn may_lack_schema_for(&self, type_name: &str) -> bool {
        self.possible_owner_without_schema(type_name).is_some()
    }

    /// Checks whether a version in use may have a name that the schemas lack. `path` starts with a type.
    pub(super) fn may_have_unlisted(&self, kind: DefinitionKind, path: &[&str]) -> bool {
        self.may_lack_schema_for(path[0])
            || self.owners(path[0]).any(|(provider, _)| provider.may_have_unlisted(kind, path))
    }

    /// Returns the note for a diagnostic about a type or its paths, if the schema is of another version.
    pub(super) fn note_on_release(&self, type_name: &str) -> Option<Note> {
        self.owners(type_name).find_map(|(provider, versions)| provider.note_on_release(versions))
    }

    /// Like [`Self::note_on_release`], for a rule about values.
    pub(super) fn note_on_rule(&self, type_name: &str) -> Option<Note> {
        self.owners(type_name).find_map(|(provider, versions)| provider.note_on_rule(versions))
    }

    /// Returns the schema and the allowed versions of each provider whose prefix a type has.
    fn owners(
        &self,
        type_name: &str,
    ) -> impl Iterator<Item = (&ProviderSchema, &[VersionConstraint])> {
        let all = self.with_schema.iter().zip(&self.versions);
        all.filter(move |(provider, _)| owns(provider.address(), type_name))
            .map(|(provider, versions)| (&**provider, &versions[..]))
    }

    /// Returns why no schema has a type, unless the type is a mistake.
    pub(super) fn why_schema_is_missing(
        &self,
        kind: DefinitionKind,
        type_name: &str,
    ) -> Option<SchemaLimit> {
        if let Some(ProviderWithoutSchema { address, cause }) =
            self.possible_owner_without_schema(type_name)
        {
            return Some(SchemaLimit::NoSchema { provider: address.clone(), cause: cause.clone() });
        }
        if self.owners(type_name).any(|(provider, _)| provider.may_have_newer_names()) {
            return Some(SchemaLimit::UnknownTypeInRule);
        }
        self.may_have_unlisted(kind, &[type_name]).then_some(SchemaLimit::FormerTypeInRule)
    }

    /// Returns a provider without a schema that may have this type.
    fn possible_owner_without_schema(&self, type_name: &str) -> Option<&ProviderWithoutSchema> {
        let first = self.without_schema.first()?;
        if let Some(owner) =
            self.without_schema.iter().find(|provider| owns(&provider.address, type_name))
        {
            return Some(owner);
        }
        if self.with_schema.iter().any(|provider| owns(provider.address(), type_name)) {
            return None;
        }

        // The type has the prefix of no provider, so any provider may have it.
        Some(first)
    }
}

/// Checks whether one of the `constraints` only allows later major versions than the schema describes.
fn requires_newer_major(constraints: &[VersionConstraint], provider: &ProviderSchema) -> bool {
    let schema_major = provider.oldest_release().map(|release| release.major);
    constraints
        .iter()
        .any(|constraint| constraint.lower_bound().map(|oldest| oldest.major) > schema_major)
}

/// Checks whether a type has the prefix of the provider at `address`: `google-beta` owns `google_*`.
fn owns(address: &str, type_name: &str) -> bool {
    let provider_name = address.as_bytes().rsplit(|byte| *byte == b'/').next().unwrap_or_default();
    let prefix = type_name.as_bytes().split(|byte| *byte == b'_').next().unwrap_or_default();
    provider_name.split(|byte| *byte == b'-').any(|word| word == prefix)
}
