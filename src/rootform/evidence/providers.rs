//! The providers that a dialect declares, with their schemas.

use crate::db::{Files, parent};
use crate::diagnostic::omission::SchemaLimit;
use crate::eval::Value;
use crate::providers::{Catalog, Fit, Kind, Member, NoSchema, Provider, Use, address, stand_in};
use crate::rootform::grammar::{STRUCTURE, Structure};
use crate::rootform::value::{constraint_fault, provider_fault};
use crate::schema::evaluate::value_of;
use crate::schema::match_body::check;
use crate::syntax::document::{Document, Item};
use crate::version::Constraint;
use std::path::Path;
use std::sync::Arc;

/// A `provider` block of a dialect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ProviderBinding {
    pub(crate) address: String,
    versions: Constraint,
}

impl ProviderBinding {
    /// Reads the `provider` blocks of a manifest. Returns `None` if one is invalid.
    pub(crate) fn all(document: Document<'_>) -> Option<Box<[Self]>> {
        let Structure { schema, file } = &*STRUCTURE;
        let manifest = schema.body(*file).block("dialect")?.body;
        let provider = schema.body(manifest).block("provider")?.body;
        let mut bindings = Vec::new();
        for dialect in document.top_level().blocks("dialect", 1) {
            let body = dialect.to_block().body;
            for item in document.items(body, schema, schema.body(manifest)) {
                let Item::Block(block) = item else { continue };
                let source =
                    block.labels.first().filter(|label| provider_fault(&label.text).is_none())?;
                let found = check(document, block.body, schema, provider);
                let version = match value_of(document.text(), found.attribute("version")?.value)? {
                    Value::String(text) if constraint_fault(&text).is_none() => text,
                    _ => return None,
                };
                let versions = Constraint::parse(&version).ok()?;
                bindings.push(Self { address: address(&source.text), versions });
            }
        }
        Some(bindings.into())
    }

    /// Returns the provider with its schema, for the manifest at `path`. A major version that is newer than all
    /// known ones gets the newest built-in one.
    pub(crate) fn resolve(&self, path: &Path, files: Files<'_>) -> Use {
        let catalog = Catalog::of(path, files);
        let choose =
            |versions| catalog.choose(&self.address, parent(path), files, || vec![versions]);

        let schema = choose(self.versions.clone())
            .or_else(|reason| choose(stand_in(&self.address, &self.versions).ok_or(reason)?));
        Use { address: self.address.clone(), versions: vec![self.versions.clone()], schema }
    }

    pub(crate) fn owns(&self, of_type: &str) -> bool {
        owns(&self.address, of_type)
    }
}

/// The providers of a dialect.
pub(crate) struct Providers {
    pub(crate) known: Vec<Arc<Provider>>,
    unknown: Vec<WithoutSchema>,
    /// The addresses of the `known` providers whose schema is that of an older major version.
    outdated: Vec<String>,
}

struct WithoutSchema {
    address: String,
    cause: NoSchema,
}

/// Checks whether a type has the prefix of a provider: `google-beta` owns `google_*`.
fn owns(address: &str, of_type: &str) -> bool {
    let name = address.as_bytes().rsplit(|byte| *byte == b'/').next().unwrap_or_default();
    let prefix = of_type.as_bytes().split(|byte| *byte == b'_').next();
    name.split(|byte| *byte == b'-').any(|word| Some(word) == prefix)
}

impl Providers {
    pub(crate) fn new(uses: Vec<Use>) -> Self {
        let mut known = Vec::new();
        let mut unknown = Vec::new();
        let mut outdated = Vec::new();
        for Use { address, versions, schema } in uses {
            match schema {
                Ok(provider) => {
                    let major = provider.oldest_release().map(|release| release.major);
                    let is_newer = versions
                        .iter()
                        .any(|used| used.oldest().map(|oldest| oldest.major) > major);
                    if is_newer && provider.fit == Fit::Uncertain {
                        outdated.push(provider.address().to_owned());
                    }
                    known.push(provider);
                }
                Err(cause) => unknown.push(WithoutSchema { address, cause }),
            }
        }
        Self { known, unknown, outdated }
    }

    /// Checks whether the schema for a type is that of an older major version, in which anything may differ. Only
    /// misspellings are reported then.
    pub(super) fn is_outdated(&self, of_type: &str) -> bool {
        self.outdated.iter().any(|address| owns(address, of_type))
    }

    /// Returns the providers that have a type, with its definition.
    pub(crate) fn definitions(&self, kind: Kind, name: &str) -> Vec<(&Provider, Arc<Member>)> {
        self.known
            .iter()
            .filter_map(|provider| Some((&**provider, provider.get(kind, name)?)))
            .collect()
    }

    /// Checks whether a provider without a schema may have this type.
    pub(super) fn may_lack(&self, name: &str) -> bool {
        let is_claimed = || self.known.iter().any(|provider| owns(provider.address(), name));
        self.unknown.iter().any(|provider| owns(&provider.address, name) || !is_claimed())
    }

    /// Returns why no schema has a type, unless that is a mistake.
    pub(super) fn missing_schema(&self, name: &str) -> Option<SchemaLimit> {
        let mut without_schema = self.unknown.iter().find(|provider| owns(&provider.address, name));
        if without_schema.is_none() && self.may_lack(name) {
            without_schema = self.unknown.first();
        }

        if let Some(WithoutSchema { address, cause }) = without_schema {
            return Some(SchemaLimit::NoSchema { provider: address.clone(), cause: cause.clone() });
        }
        self.is_uncertain(name).then_some(SchemaLimit::UnknownTypeInRule)
    }

    /// Checks whether the versions in use may have more than the schemas say about this type.
    pub(super) fn is_uncertain(&self, name: &str) -> bool {
        self.may_lack(name)
            || self
                .known
                .iter()
                .any(|provider| provider.fit == Fit::Uncertain && owns(provider.address(), name))
    }
}
