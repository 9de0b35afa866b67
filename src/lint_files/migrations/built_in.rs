//! The migrations of providers. The file of a provider is only read once something is to be reported for it.

use super::Migration;
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::FileType;
use crate::lint_files::custom::{Header, Reader};
use crate::providers::{Kind, original};
use crate::version::Version;
use std::sync::OnceLock;

/// The migrations of one provider.
pub(crate) struct File {
    pub(crate) address: &'static str,
    pub(crate) text: &'static str,
    migrations: OnceLock<Vec<Migration>>,
}

macro_rules! rows {
    ($namespace:literal, $name:literal) => {
        File {
            address: concat!($namespace, "/", $name),
            text: include_str!(concat!("../../migration/providers/", $name, ".hcl")),
            migrations: OnceLock::new(),
        }
    };
}

pub(crate) static FILES: [File; 10] = [
    rows!("hashicorp", "aws"),
    rows!("hashicorp", "azuread"),
    rows!("hashicorp", "azurerm"),
    rows!("kreuzwerker", "docker"),
    rows!("hashicorp", "google"),
    rows!("hashicorp", "helm"),
    rows!("hashicorp", "http"),
    rows!("hashicorp", "kubernetes"),
    rows!("hashicorp", "random"),
    rows!("hashicorp", "vault"),
];

impl File {
    /// Returns the migrations and the errors in them. A test checks that there are no errors.
    pub(crate) fn read(&self) -> (Vec<Migration>, Vec<Diagnostic>) {
        let parsed = ParsedFile::new(self.text.into(), FileType::HCL);
        let mut reader = Reader { errors: parsed.errors().cloned().collect() };

        let mut migrations = Vec::new();
        for release in parsed.valid_document().iter().flat_map(|file| file.top_level().iter()) {
            let since = release.label().and_then(|label| Version::parse(&label.text));
            for block in release.items().blocks("migration", 1) {
                migrations.extend(reader.read_migration(block, since.clone().unwrap_or_default()));
            }
        }
        (migrations, reader.errors)
    }
}

/// Returns all migrations of the provider with an address.
pub(crate) fn of_provider(address: &str) -> &'static [Migration] {
    match FILES.iter().find(|file| file.address == original(address)) {
        Some(file) => file.migrations.get_or_init(|| file.read().0),
        None => &[],
    }
}

/// Returns the migrations that replace a definition of a provider or a part of it. `path` is the name of the
/// definition, followed by those of members.
pub(crate) fn of_member(address: &str, kind: Kind, path: &[&str]) -> Vec<&'static Migration> {
    let (name, blocks) = match path {
        [blocks @ .., name] if !blocks.is_empty() => (Some(name), blocks),
        _ => (None, path),
    };

    let provider = original(address).rsplit('/').next().unwrap_or_default();
    let mut headers = vec![match kind {
        Kind::Resource => Header::new("resource", &[blocks[0], ""]),
        Kind::Data => Header::new("data", &[blocks[0], ""]),
        Kind::Configuration => Header::new("provider", &[provider]),
        _ => return Vec::new(),
    }];
    headers.extend(blocks[1..].iter().map(|block_type| Header::new(block_type, &[])));

    let all = of_provider(address).iter();
    all.filter(|migration| match name {
        Some(name) => migration.from.iter().any(|from| from == name),
        None => migration.from.is_empty(),
    })
    .filter(|migration| migration.default.is_none() && migration.identifier().is_none())
    .filter(|migration| migration.is_for(&headers))
    .collect()
}
