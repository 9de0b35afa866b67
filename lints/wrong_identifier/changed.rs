//! Identifiers that have another form since a release of their provider. The code still passes validation.
//!
//! ```hcl
//! resource "azuread_group_member" "admin" {
//!   group_object_id = azuread_group.admins.id # needs the `object_id` since version 3
//! }
//! ```
//!
//! The diagnostic is at the reference to the resource, although the argument that takes it can be in another module.

use super::NAME;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::{MigrationRefusal, OrRefusal, refuse_if};
use crate::diagnostic::{Diagnostic, Location};
use crate::id::FileId;
use crate::lint_files::migrations::{Migration, ReferenceChange, provider_migrations};
use crate::migration::{is_fixable_block, matches_in_sources};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{
    Declaration, Module, ModuleSources, callers, local_calls, reachable,
};
use crate::terraform::origins::{ResourceAttribute, SelectedName, ValueOrigin, origins};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::SchemaFit;
use std::collections::BTreeSet;
use std::path::PathBuf;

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
    let Some(resource) = declarations.iter().find(has_changed_type) else { return };
    let Some(schema_fit) = context.typing().schema_fit(resource) else { return };

    // Fast path: the migrations are only read if the text of some declaration may refer to such an attribute.
    let may_read_attribute = |node: Node<'_>| {
        node.text(node.extent()).contains(types.prefix)
            && (schema_fit.upgrade.is_some()
                || types.old_attributes.iter().any(|name| node.has_name_in_code(name)))
    };
    let readers: Vec<_> = declarations
        .iter()
        .filter(|declaration| context.sources().nodes(declaration).any(may_read_attribute))
        .collect();
    if readers.is_empty() {
        return;
    }

    let Some(migrations) = identifier_migrations(schema_fit) else { return };
    let mut uses = uses_in(context.sources(), &migrations, context);

    // A local value, an output or a call can pass the attribute to another module.
    if readers.iter().any(|reader| reader.resource().is_none()) {
        for directory in connected_modules(context) {
            let module = context.files().get::<Module>(&directory);
            uses.extend(uses_in(
                &ModuleSources::new(&module, context.files()),
                &migrations,
                context,
            ));
        }
    }

    for attribute_use in &uses {
        if let Some(selected) = attribute_use.attribute.selected_as(&attribute_use.change.from) {
            report(attribute_use, selected, &uses, schema_fit, context);
        }
    }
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
    let directory = &context.module.directory;
    let files = context.files();

    let mut directories = BTreeSet::new();
    for caller in reachable(directory, |module| callers(module, files)) {
        directories.extend(reachable(&caller, |module| local_calls(module, files)));
    }
    directories.remove(directory);
    directories
}

/// An attribute of a resource of the checked module, in an argument that a migration is about.
struct AttributeUse {
    migration: &'static Migration,
    /// The attribute that the argument took before the migration, and the attribute that it takes now.
    change: &'static ReferenceChange,
    /// The attribute that the argument gets.
    attribute: ResourceAttribute,
    argument_name: String,
    /// The file of the argument, which can be in another module.
    argument_file: PathBuf,
    /// The span of the name of the argument.
    argument_span: Span,
}

/// Returns the uses in `sources` of the attributes of the checked module.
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
                && attribute.directory == context.module.directory
                && attribute.has_resource_type(&change.types)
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

/// Reports a use of an old identifier, whose name is `selected` from its resource.
fn report(
    attribute_use: &AttributeUse,
    selected: &SelectedName,
    all_uses: &[AttributeUse],
    schema_fit: &SchemaFit,
    context: &ModuleContext<'_>,
) {
    let AttributeUse { migration, change, argument_name, .. } = attribute_use;
    let ReferenceChange { from, to, .. } = change;
    let provider = schema_fit.provider.address();
    let Some(site) = DiagnosticSite::find(attribute_use, selected, context) else { return };

    let major = migration.since.major;
    let message = format!(
        "`{argument_name}` needs the `{to}` of the resource since {provider} {major}, found its `{from}`"
    );
    let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, site.span, message));
    diagnostic.set_provider(&schema_fit.address);
    if let Some(argument) = distant_argument(attribute_use, &site, context) {
        diagnostic.text_mut().add_related(argument, "the value is used here");
    }

    let fix = Fix::risky(format!("use `{to}`"), [Edit::replace(site.span, to)]);
    diagnostic.set_migration(fix, Vec::new());
    // The `object_id` exists in all releases, unlike the new form of an `id`.
    if to != "object_id" {
        diagnostic.set_fix_needs(provider, &migration.since);
    }
    if let Err(refusal) = check_fixable(&site, selected, all_uses, context) {
        diagnostic.withhold_fix(refusal);
    }

    context.report(site.file, diagnostic);
}

/// The place of a diagnostic in the checked module.
struct DiagnosticSite<'a> {
    file: FileId,
    span: Span,
    /// The declaration that contains the span.
    owner: Option<&'a Declaration>,
    /// Whether the span is the name of the old attribute, and not the header of its resource.
    is_attribute_name: bool,
}

impl<'a> DiagnosticSite<'a> {
    /// Returns the place of the `selected` name, such as the `id` in `azuread_group.admins.id`. If the resource passes
    /// through another module before that name is selected, returns the header of the resource instead.
    fn find(
        attribute_use: &AttributeUse,
        selected: &SelectedName,
        context: &ModuleContext<'a>,
    ) -> Option<Self> {
        let module = context.module;

        if !selected.is_across_modules
            && let Some(file) = module.file_ids().find(|&id| module.files[id].path == selected.file)
        {
            let owner = context.declaration_at(file, selected.span);
            return Some(Self { file, span: selected.span, owner, is_attribute_name: true });
        }

        let resource = module.symbol(&attribute_use.attribute.address)?;
        let owner = context.declaration_at(resource.file, resource.header);
        Some(Self { file: resource.file, span: resource.header, owner, is_attribute_name: false })
    }
}

/// Returns the location of the argument of a use, unless it is in the same declaration as the diagnostic.
fn distant_argument(
    attribute_use: &AttributeUse,
    site: &DiagnosticSite<'_>,
    context: &ModuleContext<'_>,
) -> Option<Location> {
    let span = attribute_use.argument_span;
    if attribute_use.argument_file != context.module.files[site.file].path {
        let file = context.files().get(&attribute_use.argument_file);
        return Some(Location { file: Some(file), span });
    }

    if site.owner.is_some_and(|owner| owner.span.covers(span)) {
        return None;
    }
    Some(Location::from(span))
}

/// Refuses the fix unless it can replace the `selected` name, and all arguments that get the value need the new name.
fn check_fixable(
    site: &DiagnosticSite<'_>,
    selected: &SelectedName,
    all_uses: &[AttributeUse],
    context: &ModuleContext<'_>,
) -> OrRefusal<()> {
    refuse_if(!site.is_attribute_name, MigrationRefusal::SelectedFromPassedValue)?;

    // A local value can pass the same attribute to a second argument, for which it is right.
    let is_selected =
        |step: &SelectedName| step.file == selected.file && step.span == selected.span;
    let needs_old_attribute = |other_use: &AttributeUse| {
        other_use.change.to == selected.name && other_use.attribute.path.iter().any(is_selected)
    };
    if all_uses.iter().any(needs_old_attribute) {
        return Err(MigrationRefusal::NeededByOtherArgument { name: selected.name.clone() }.into());
    }

    if let Some(refusal) = context.why_not_rewritable(site.file) {
        return Err(refusal);
    }

    let is_only_definition = site.owner.is_some_and(|owner| is_fixable_block(owner, context));
    refuse_if(!is_only_definition, MigrationRefusal::MayBeDefinedElsewhere)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint_files::migrations::FILES;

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
