//! Identifiers that have another form since a release of their provider. The code still passes validation.
//!
//! ```hcl
//! resource "azuread_group_member" "admin" {
//!   group_object_id = azuread_group.admins.id # needs the `object_id` since version 3
//! }
//! ```
//!
//! A *migration* describes one such change: the argument, and the attribute that it takes before and after the release.

use super::changed_report::report;
use crate::db::Files;
use crate::languages::lint_files::migrations::{Migration, ReferenceChange, provider_migrations};
use crate::languages::terraform::model::{
    Declaration, Module, ModuleDirectories, ModuleSources, callers, child_directories, local_calls,
    reachable_directories,
};
use crate::languages::terraform::origins::{ResourceAttribute, ValueOrigin, origins};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::SchemaFit;
use crate::migration::matches_in_sources;
use crate::span::Span;
use crate::syntax::document::Node;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Resource types whose identifiers a migration changes.
struct ChangedTypes {
    /// The start of the names of the types.
    prefix: &'static str,
    /// The attributes that were the identifier before.
    old_attributes: &'static [&'static str],
}

/// A summary of the migrations, with one entry for each provider. Reading the migrations themselves costs more than
/// the check of a small module, and few modules need them.
const CHANGED_TYPES: [ChangedTypes; 2] = [
    ChangedTypes { prefix: "aws_db_instance", old_attributes: &["id"] },
    ChangedTypes {
        prefix: "azuread_",
        old_attributes: &["id", "object_id", "service_principal_object_id"],
    },
];

pub(super) fn check(context: &ModuleContext<'_>) {
    for types in &CHANGED_TYPES {
        check_types(types, context);
    }
}

fn check_types(types: &ChangedTypes, context: &ModuleContext<'_>) {
    let declarations = &context.module.declarations;
    let has_changed_type = |declaration: &&Declaration| {
        declaration.resource().is_some() && declaration.symbol.full_name().starts_with(types.prefix)
    };
    // All these types have the same provider, so any resource tells which of its releases are allowed.
    let Some(resource) = declarations.iter().find(has_changed_type) else { return };
    let Some(schema_fit) = context.typing().schema_fit(resource) else { return };

    // Fast path: the migrations are only read if some declaration may refer to such an attribute.
    let Some(reach) = AttributeReach::of(types, schema_fit, context) else { return };

    let Some(migrations) = identifier_migrations(schema_fit) else { return };
    let uses = collect_uses(reach, &migrations, context);

    // The uses of other attributes are not reported, but they can rule out a fix.
    for attribute_use in &uses {
        if attribute_use.attribute.directory == context.module.directory
            && let Some(selected) =
                attribute_use.attribute.whole_selection(&attribute_use.change.from)
        {
            report(attribute_use, selected, &uses, schema_fit, context);
        }
    }
}

/// How far the attributes of the changed types can be passed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AttributeReach {
    /// Only resources refer to them, so they stay in the checked module.
    ThisModule,
    /// A local value, an output or a call can pass them to another module.
    ConnectedModules,
}

impl AttributeReach {
    /// Returns `None` if the text of the module shows that no declaration refers to such an attribute.
    fn of(
        types: &ChangedTypes,
        schema_fit: &SchemaFit,
        context: &ModuleContext<'_>,
    ) -> Option<Self> {
        let may_read_attribute = |node: Node<'_>| {
            node.text(node.extent()).contains(types.prefix)
                && (schema_fit.upgrade.is_some()
                    || types.old_attributes.iter().any(|name| node.has_name_in_code(name)))
        };

        let mut reach = None;
        for declaration in &context.module.declarations {
            if !context.sources().nodes(declaration).any(may_read_attribute) {
                continue;
            }
            if declaration.resource().is_none() {
                return Some(Self::ConnectedModules);
            }
            reach = Some(Self::ThisModule);
        }
        reach
    }
}

/// Returns the uses in all modules that the attributes of the checked module can `reach`.
pub(super) fn collect_uses(
    reach: AttributeReach,
    migrations: &[&'static Migration],
    context: &ModuleContext<'_>,
) -> Vec<AttributeUse> {
    let mut uses = uses_in(context.sources(), migrations, context);

    if reach == AttributeReach::ConnectedModules {
        for directory in connected_modules(context) {
            let module = context.files().get::<Module>(&directory);
            let sources = ModuleSources::new(&module, context.files());
            uses.extend(uses_in(&sources, migrations, context));
        }
    }
    uses
}

/// Returns the changes of identifiers that all allowed releases of a provider have. Returns `None` if its oldest
/// release is not known.
fn identifier_migrations(schema_fit: &SchemaFit) -> Option<Vec<&'static Migration>> {
    let provider = &schema_fit.provider;
    let oldest = provider.oldest_release()?;

    let migrations = provider_migrations(provider.address())
        .iter()
        .filter(|migration| migration.identifier().is_some() && migration.since <= *oldest)
        .collect();
    Some(migrations)
}

/// Returns the directories of the other modules that a value of this module can reach: its direct and indirect callers,
/// and all local modules that are called from this module or from those callers.
fn connected_modules(context: &ModuleContext<'_>) -> BTreeSet<PathBuf> {
    modules_below_callers(context, local_calls)
}

/// Like [`connected_modules`], with the installed modules, whose outputs can bring values into this module.
pub(super) fn providing_modules(context: &ModuleContext<'_>) -> BTreeSet<PathBuf> {
    modules_below_callers(context, child_directories)
}

fn modules_below_callers(
    context: &ModuleContext<'_>,
    children: fn(&Path, Files<'_>) -> ModuleDirectories,
) -> BTreeSet<PathBuf> {
    let directory = &context.module.directory;
    let files = context.files();

    let mut directories = BTreeSet::new();
    for caller in reachable_directories(directory, |module| callers(module, files)) {
        directories.extend(reachable_directories(&caller, |module| children(module, files)));
    }
    directories.remove(directory);
    directories
}

/// An attribute of a resource, in an argument that a migration is about.
pub(super) struct AttributeUse {
    pub(super) migration: &'static Migration,
    /// The attribute that the argument took before the migration, and the attribute that it takes now.
    pub(super) change: &'static ReferenceChange,
    /// The attribute that the argument gets.
    pub(super) attribute: ResourceAttribute,
    pub(super) argument_name: String,
    /// The file of the argument, which can be in another module.
    pub(super) argument_file: PathBuf,
    /// The span of the name of the argument.
    pub(super) argument_span: Span,
}

/// Returns the uses in `sources`.
fn uses_in(
    sources: &ModuleSources<'_>,
    migrations: &[&'static Migration],
    context: &ModuleContext<'_>,
) -> Vec<AttributeUse> {
    let mut uses = Vec::new();
    for matched in matches_in_sources(sources, migrations) {
        let [argument] = matched.setting.items[..] else { continue };

        // `matched.migration` is the same migration, but does not outlive `sources`.
        let has_name = |migration: &&Migration| migration.name == matched.migration.name;
        let Some(migration) = migrations.iter().copied().find(has_name) else { continue };
        let Some(change) = migration.identifier() else { continue };

        for origin in origins(argument, sources, context.files()) {
            if let ValueOrigin::Attribute(attribute) = origin
                && change.is_for_resource(&attribute.address)
            {
                uses.push(AttributeUse {
                    migration,
                    change,
                    attribute,
                    argument_name: matched.setting.name.clone(),
                    argument_file: sources.module.files[argument.file].path.clone(),
                    argument_span: argument.name_span(),
                });
            }
        }
    }
    uses
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::lint_files::migrations::FILES;

    #[test]
    fn all_types_of_migrations_are_listed() {
        let migrations = FILES.iter().flat_map(|file| provider_migrations(file.address));
        for change in migrations.filter_map(Migration::identifier) {
            for name in change.types.iter().map(|name| name.trim_start_matches("data.")) {
                let covers = |types: &ChangedTypes| {
                    name.starts_with(types.prefix) && types.old_attributes.contains(&&*change.from)
                };
                assert!(CHANGED_TYPES.iter().any(covers), "{name}.{}", change.from);
            }
        }
    }
}
