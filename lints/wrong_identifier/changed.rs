//! Identifiers that have another form since a release of their provider. The code still passes validation.

use super::NAME;
use crate::analysis::migration::{Migration, of_provider};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::edit::{Edit, Fix};
use crate::lint::migration::{Match, ValueReferences, is_fixable_block, matches_in};
use crate::terraform::model::Declaration;
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::SchemaFit;

/// The start of the types that such migrations are about, for each provider. Other modules need not read any.
const TYPES: [&str; 2] = ["aws_db_instance", "azuread_"];

pub(super) fn check(context: &ModuleContext<'_>) {
    for start in TYPES {
        let has_type = |found: &&Declaration| {
            found.resource().is_some() && found.symbol.full_name().starts_with(start)
        };
        if let Some(resource) = context.module.declarations.iter().find(has_type)
            && let Some(schema_fit) = context.typing().schema_fit(resource)
        {
            check_provider(schema_fit, context);
        }
    }
}

fn check_provider(schema_fit: &SchemaFit, context: &ModuleContext<'_>) {
    let provider = &schema_fit.provider;
    let Some(oldest) = provider.oldest_release() else { return };
    let applies =
        |migration: &&Migration| migration.identifier().is_some() && migration.since <= *oldest;
    let migrations: Vec<_> = of_provider(provider.address()).iter().filter(applies).collect();

    for Match { migration, setting, .. } in matches_in(context, &migrations) {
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
            let mut diagnostic =
                Diagnostic::new(NAME, span, message).fix(fix).given(Assumptions::MIGRATION);

            let owner = context.declaration_at(argument.file, span);
            if !context.can_rewrite(argument.file)
                || !owner.is_some_and(|owner| is_fixable_block(owner, context))
            {
                diagnostic.fix_in_words();
            }
            context.report(argument.file, schema_fit.for_upgrade(diagnostic));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::migration::FILES;

    #[test]
    fn all_types_of_migrations_are_listed() {
        let migrations = FILES.iter().flat_map(|file| of_provider(file.address));
        for name in migrations.filter_map(Migration::identifier).flat_map(|other| &other.types) {
            assert!(
                TYPES.iter().any(|start| name.trim_start_matches("data.").starts_with(start)),
                "{name}"
            );
        }
    }
}
