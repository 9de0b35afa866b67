//! Identifiers that have another form since a release of their provider. The code still passes validation.
//!
//! The report is at the reference to the resource, although the argument that takes it can be in another module.

use super::NAME;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::diagnostic::{Diagnostic, Location};
use crate::lint_files::migrations::{Migration, OtherAttribute, of_provider};
use crate::migration::{is_fixable_block, matches_in_sources};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Module, Sources, callers, local_calls, reachable};
use crate::terraform::origins::{Origin, ResourceAttribute, Selected, origins};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::SchemaFit;
use std::collections::BTreeSet;
use std::path::PathBuf;

/// The start of the types that such migrations are about, for each provider, and their old attributes.
const TYPES: [(&str, &[&str]); 2] = [
    ("aws_db_instance", &["id"]),
    ("azuread_", &["id", "object_id", "service_principal_object_id"]),
];

/// An attribute of a resource of the module that an argument of a migration gets.
struct Use {
    migration: &'static Migration,
    other: &'static OtherAttribute,
    attribute: ResourceAttribute,
    argument: String,
    /// The file and the span of the name of the argument.
    place: (PathBuf, Span),
}

pub(super) fn check(context: &ModuleContext<'_>) {
    let declarations = &context.module.declarations;
    for (start, attributes) in TYPES {
        let has_type = |found: &&Declaration| {
            found.resource().is_some() && found.symbol.full_name().starts_with(start)
        };
        let Some(schema_fit) =
            declarations.iter().find(has_type).and_then(|found| context.typing().schema_fit(found))
        else {
            continue;
        };

        // Reading the migrations costs more than the check of a small module, and few modules need them.
        let may_read = |node: Node<'_>| {
            let has_attribute = || attributes.iter().any(|name| node.has_name_in_code(name));
            node.text(node.extent()).contains(start)
                && (schema_fit.upgrade.is_some() || has_attribute())
        };
        let readers: Vec<_> = declarations
            .iter()
            .filter(|found| context.sources().nodes(found).any(may_read))
            .collect();
        if readers.is_empty() {
            continue;
        }

        let may_leave_module = readers.iter().any(|reader| reader.resource().is_none());
        let uses = find_uses(schema_fit, may_leave_module, context);
        for found in &uses {
            if let Some(name) = found.attribute.selected_as(&found.other.from) {
                report(found, name, &uses, schema_fit, context);
            }
        }
    }
}

fn find_uses(
    schema_fit: &SchemaFit,
    may_leave_module: bool,
    context: &ModuleContext<'_>,
) -> Vec<Use> {
    let (provider, own, files) = (&schema_fit.provider, &context.module.directory, context.files());
    let Some(oldest) = provider.oldest_release() else { return Vec::new() };
    let applies =
        |migration: &&Migration| migration.identifier().is_some() && migration.since <= *oldest;
    let migrations: Vec<&'static Migration> =
        of_provider(provider.address()).iter().filter(applies).collect();

    let mut uses = Vec::new();
    let mut search = |sources: &Sources<'_>| {
        for found in matches_in_sources(sources, &migrations) {
            let [argument] = found.setting.items[..] else { continue };
            let Some(migration) =
                migrations.iter().copied().find(|known| known.name == found.migration.name)
            else {
                continue;
            };
            let Some(other) = migration.identifier() else { continue };

            for origin in origins(argument, sources, files) {
                if let Origin::Attribute(attribute) = origin
                    && attribute.directory == *own
                    && attribute.is_of(&other.types)
                {
                    let place =
                        (sources.module.files[argument.file].path.clone(), argument.name_span());
                    uses.push(Use {
                        migration,
                        other,
                        attribute,
                        argument: found.setting.name.clone(),
                        place,
                    });
                }
            }
        }
    };

    search(context.sources());
    if may_leave_module {
        let above = reachable(own, |called| callers(called, files));
        let all: BTreeSet<_> = above
            .flat_map(|caller| {
                reachable(&caller, |module| local_calls(module, files)).collect::<Vec<_>>()
            })
            .collect();
        for directory in all.iter().filter(|directory| *directory != own) {
            search(&Sources::new(&files.get::<Module>(directory), files));
        }
    }
    uses
}

fn report(
    found: &Use,
    name: &Selected,
    all: &[Use],
    schema_fit: &SchemaFit,
    context: &ModuleContext<'_>,
) {
    let Use { migration, other, attribute, argument, place } = found;
    let (module, address) = (context.module, schema_fit.provider.address());

    let own_file = module
        .file_ids()
        .find(|file| module.files[*file].path == name.file)
        .filter(|_| !name.is_across_modules);
    let at_resource =
        || module.symbol(&attribute.address).map(|resource| (resource.file, resource.header));
    let Some((file, span)) = own_file.map(|file| (file, name.span)).or_else(at_resource) else {
        return;
    };

    let OtherAttribute { from, to, .. } = other;
    let major = migration.since.major;
    let message = format!(
        "`{argument}` needs the `{to}` of the resource since {address} {major}, found its `{from}`"
    );
    let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, span, message));
    diagnostic.set_provider(&schema_fit.address);

    let is_same_file = place.0 == module.files[file].path;
    let owner = context.declaration_at(file, span);
    if !is_same_file || owner.is_none_or(|owner| !owner.span.covers(place.1)) {
        let place = Location {
            file: (!is_same_file).then(|| context.files().get(&place.0)),
            span: place.1,
        };
        diagnostic.text_mut().add_related(place, "the value is used here");
    }

    diagnostic
        .set_migration(Fix::risky(format!("use `{to}`"), [Edit::replace(span, to)]), Vec::new());
    // The `object_id` exists in all releases, unlike the new form of an `id`.
    if to != "object_id" {
        diagnostic.set_fix_needs(address, &migration.since);
    }

    let needs_it_as_it_is = |second: &Use| {
        second.other.to == *from
            && second
                .attribute
                .path
                .iter()
                .any(|same| (&same.file, same.span) == (&name.file, name.span))
    };
    if own_file.is_none() {
        diagnostic.withhold_fix(MigrationRefusal::SelectedFromPassedValue);
    } else if all.iter().any(needs_it_as_it_is) {
        diagnostic.withhold_fix(MigrationRefusal::NeededByOtherArgument { name: from.clone() });
    } else if let Some(reason) = context.why_not_rewritable(file) {
        diagnostic.withhold_fix(reason);
    } else if !owner.is_some_and(|owner| is_fixable_block(owner, context)) {
        diagnostic.withhold_fix(MigrationRefusal::MayBeDefinedElsewhere);
    }
    context.report(file, diagnostic);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint_files::migrations::FILES;

    #[test]
    fn all_types_of_migrations_are_listed() {
        let migrations = FILES.iter().flat_map(|file| of_provider(file.address));
        for other in migrations.filter_map(Migration::identifier) {
            for name in other.types.iter().map(|name| name.trim_start_matches("data.")) {
                let lists = |(start, attributes): &(&str, &[&str])| {
                    name.starts_with(start) && attributes.contains(&&*other.from)
                };
                assert!(TYPES.iter().any(lists), "{name}.{}", other.from);
            }
        }
    }
}
