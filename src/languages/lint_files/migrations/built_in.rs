//! The migrations of providers. The file of a provider is only read once something is to be reported for it.

use super::Migration;
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::lint_files::custom::{BlockHeader, LintFileReader};
use crate::providers::{DefinitionKind, schema_address};
use crate::source::file_types::FileType;
use crate::version::Version;
use std::sync::OnceLock;

/// The file with the migrations of one provider.
pub(crate) struct MigrationFile {
    /// The address of the provider, such as `hashicorp/aws`.
    pub(crate) address: &'static str,
    pub(crate) text: &'static str,
    migrations: OnceLock<Vec<Migration>>,
}

macro_rules! migration_file {
    ($namespace:literal, $name:literal) => {
        MigrationFile {
            address: concat!($namespace, "/", $name),
            text: include_str!(concat!("../../../migration/providers/", $name, ".hcl")),
            migrations: OnceLock::new(),
        }
    };
}

pub(crate) static FILES: [MigrationFile; 10] = [
    migration_file!("hashicorp", "aws"),
    migration_file!("hashicorp", "azuread"),
    migration_file!("hashicorp", "azurerm"),
    migration_file!("kreuzwerker", "docker"),
    migration_file!("hashicorp", "google"),
    migration_file!("hashicorp", "helm"),
    migration_file!("hashicorp", "http"),
    migration_file!("hashicorp", "kubernetes"),
    migration_file!("hashicorp", "random"),
    migration_file!("hashicorp", "vault"),
];

impl MigrationFile {
    /// Returns the migrations and the errors in them. A test checks that there are no errors.
    pub(crate) fn read(&self) -> (Vec<Migration>, Vec<Diagnostic>) {
        let parsed = ParsedFile::new(self.text.into(), FileType::HCL);
        let mut reader = LintFileReader { errors: parsed.errors().cloned().collect() };
        let Some(document) = parsed.valid_document() else { return (Vec::new(), reader.errors) };

        // release "4.0.0" {
        //   migration "bucket-acl" { … }
        // }
        let mut migrations = Vec::new();
        for release in document.top_level().iter() {
            let since =
                release.label().and_then(|label| Version::parse(&label.text)).unwrap_or_default();
            for block in release.items().blocks("migration", 1) {
                migrations.extend(reader.read_migration(block, since.clone()));
            }
        }
        (migrations, reader.errors)
    }

    /// Returns the migrations, which are read on the first call.
    fn migrations(&self) -> &[Migration] {
        self.migrations.get_or_init(|| {
            let (migrations, _errors) = self.read();
            migrations
        })
    }
}

/// Returns all migrations of the provider with an address.
pub(crate) fn provider_migrations(address: &str) -> &'static [Migration] {
    let address = schema_address(address);
    match FILES.iter().find(|file| file.address == address) {
        Some(file) => file.migrations(),
        None => &[],
    }
}

/// Returns the migrations that replace a definition of a provider or a part of it. `path` is the name of the
/// definition, followed by the names of members, as in `["aws_s3_bucket", "versioning", "enabled"]`.
pub(crate) fn member_migrations(
    address: &str,
    kind: DefinitionKind,
    path: &[&str],
) -> Vec<&'static Migration> {
    let (blocks, member) = match path {
        [blocks @ .., member] if !blocks.is_empty() => (blocks, Some(*member)),
        _ => (path, None),
    };
    let Some(headers) = block_headers(address, kind, blocks) else { return Vec::new() };

    provider_migrations(address)
        .iter()
        .filter(|migration| replaces(migration, member) && migration.is_for(&headers))
        .collect()
}

/// Returns the headers with which a definition and its nested `blocks` are written, from the top level inwards.
fn block_headers<'a>(
    address: &'a str,
    kind: DefinitionKind,
    blocks: &[&'a str],
) -> Option<Vec<BlockHeader<'a>>> {
    // The name of a resource is not known, so its label is empty.
    let top_level = match kind {
        DefinitionKind::Resource => BlockHeader::new("resource", &[blocks[0], ""]),
        DefinitionKind::Data => BlockHeader::new("data", &[blocks[0], ""]),
        DefinitionKind::Configuration => {
            let provider = schema_address(address).rsplit('/').next().unwrap_or_default();
            BlockHeader::new("provider", &[provider])
        }
        _ => return None,
    };

    let mut headers = vec![top_level];
    headers.extend(blocks[1..].iter().map(|block_type| BlockHeader::new(block_type, &[])));
    Some(headers)
}

/// Checks whether a migration replaces the `member` of a block, or without a member the type of the block.
fn replaces(migration: &Migration, member: Option<&str>) -> bool {
    let has_old_name = match member {
        Some(member) => migration.from.iter().any(|from| from == member),
        None => migration.from.is_empty(),
    };

    // A migration that writes a default or changes an identifier keeps the name.
    has_old_name && migration.default.is_none() && migration.identifier().is_none()
}
