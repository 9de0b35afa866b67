//! Identifiers that have another form since a release of their provider. The code still passes validation.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix};
use crate::full_diagnostic::FullDiagnostic;
use crate::migration::rows::{Migration, of_provider};
use crate::migration::{Match, ValueReferences, is_fixable_block, matches_among};
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::SchemaFit;

/// The start of the types that such migrations are about, for each provider, and their old attributes.
const TYPES: [(&str, &[&str]); 2] = [
    ("aws_db_instance", &["id"]),
    ("azuread_", &["id", "object_id", "service_principal_object_id"]),
];

pub(super) fn check(context: &ModuleContext<'_>) {
    let resources =
        || context.module.declarations.iter().filter(|found| found.resource().is_some());

    for (start, attributes) in TYPES {
        let has_type = |found: &Declaration| found.symbol.full_name().starts_with(start);
        let Some(resource) = resources().find(|found| has_type(found)) else { continue };

        // Reading the migrations costs more than the check of a small module, and few blocks need them.
        let may_read = |block: &Node<'_>| {
            block.text(block.extent()).contains(start)
                && attributes.iter().any(|name| block.has_name_in_code(name))
        };
        let blocks: Vec<_> =
            resources().flat_map(|found| context.sources().nodes(found)).filter(may_read).collect();
        if !blocks.is_empty()
            && let Some(schema_fit) = context.typing().schema_fit(resource)
        {
            check_provider(schema_fit, blocks, context);
        }
    }
}

fn check_provider<'a>(schema_fit: &SchemaFit, blocks: Vec<Node<'a>>, context: &ModuleContext<'a>) {
    let provider = &schema_fit.provider;
    let Some(oldest) = provider.oldest_release() else { return };
    let applies =
        |migration: &&Migration| migration.identifier().is_some() && migration.since <= *oldest;
    let migrations: Vec<_> = of_provider(provider.address()).iter().filter(applies).collect();

    for Match { migration, setting, .. } in matches_among(blocks, context, &migrations) {
        let (Some(other), &[argument]) = (migration.identifier(), &setting.items[..]) else {
            continue;
        };

        for span in ValueReferences::of(argument, context).to(other) {
            let message = format!(
                "`{}` needs the `{}` of the resource since {} {}, found its `{}`",
                argument.name(),
                other.to,
                provider.address(),
                migration.since.major,
                other.from,
            );
            let fix = Fix::risky(format!("use `{}`", other.to), [Edit::replace(span, &other.to)]);
            let mut diagnostic = FullDiagnostic::from(Diagnostic::new(NAME, span, message));
            diagnostic.is_for_upgrade = schema_fit.upgrade.is_some();
            diagnostic.set_migration(fix, Vec::new());

            let owner = context.declaration_at(argument.file, span);
            if let Some(reason) = context.why_not_rewritable(argument.file) {
                diagnostic.withhold_fix(reason);
            } else if !owner.is_some_and(|owner| is_fixable_block(owner, context)) {
                diagnostic.withhold_fix("other files may define the block too");
            }
            context.report(argument.file, diagnostic);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::migration::rows::FILES;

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
