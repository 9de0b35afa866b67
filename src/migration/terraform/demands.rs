//! Finds the code for which a new version of a provider demands more than its schema shows.
//!
//! ```hcl
//! data "aws_ami" "ubuntu" {
//!   most_recent = true # needs `owners` since version 6, although that argument is optional in the schema
//! }
//! ```

use crate::languages::lint_files::migrations::{Migration, provider_migrations};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::SchemaFit;
use crate::migration::matching::{MigrationMatch, migration_matches};

/// A setting to which a built-in migration of a new version applies.
pub(crate) struct VersionDemand<'a> {
    pub(crate) matched: MigrationMatch<'a>,
    /// The schema of the provider that has the migration.
    pub(crate) schema_fit: &'a SchemaFit,
}

/// Returns the demands of the built-in migrations that `is_wanted` accepts.
///
/// Reading the migrations costs more than the check of a small module, so they are only used in an upgrade, and for
/// a major version whose rules could not be learned.
pub(crate) fn new_demands<'a>(
    context: &ModuleContext<'a>,
    is_wanted: fn(&Migration) -> bool,
) -> Vec<VersionDemand<'a>> {
    let mut demands = Vec::new();
    for schema_fit in schemas_of_new_versions(context) {
        let provider = &schema_fit.provider;
        let Some(oldest_release) = provider.oldest_release() else { continue };

        // The version in use may still be of the old major version.
        if schema_fit.upgrade.is_none() && provider.spans_majors() {
            continue;
        }

        let migrations: Vec<_> = provider_migrations(provider.address())
            .iter()
            .filter(|migration| is_wanted(migration) && migration.since <= *oldest_release)
            .collect();
        for matched in migration_matches(context, &migrations) {
            demands.push(VersionDemand { matched, schema_fit });
        }
    }
    demands
}

/// Returns one schema for each provider that is being upgraded, or whose major version has no learned rules.
fn schemas_of_new_versions<'a>(context: &ModuleContext<'a>) -> Vec<&'a SchemaFit> {
    let typing = context.typing();
    let mut schema_fits: Vec<_> = context
        .module
        .declarations
        .iter()
        .filter_map(|declaration| typing.schema_fit(declaration))
        .filter(|schema_fit| schema_fit.upgrade.is_some() || schema_fit.provider.is_new_major())
        .collect();

    schema_fits.sort_by_key(|schema_fit| schema_fit.provider.address());
    schema_fits.dedup_by_key(|schema_fit| schema_fit.provider.address());
    schema_fits
}
