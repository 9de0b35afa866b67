//! Values that a new major version of a provider no longer takes, as its migrations list them.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::SchemaFit;
use crate::migration::{MigrationMatch, new_demands, offer_fixes};
use crate::semantic::types::{Type, TypeShape, convert};

pub(super) fn check(context: &ModuleContext<'_>) {
    let demands = new_demands(context, |migration| !migration.rejects.is_empty());
    if !demands.is_empty() {
        offer_fixes(context);
    }

    for demand in demands {
        check_argument(&demand.matched, demand.schema_fit, context);
    }
}

/// Reports the first value of an argument that its migration rejects.
fn check_argument(
    matched: &MigrationMatch<'_>,
    schema_fit: &SchemaFit,
    context: &ModuleContext<'_>,
) {
    let MigrationMatch { migration, setting, .. } = matched;
    let [argument] = setting.items[..] else { return };

    let values = context.values_in_all_instances(argument);
    let Some(position) = values.iter().position(|value| is_rejected(value, &migration.rejects))
    else {
        return;
    };

    let message = format!("`{}` no longer takes this value", setting.name);
    let diagnostic = matched.attach_part(Diagnostic::new(NAME, argument.value_span(), message));
    let mut diagnostic = schema_fit.adjust_error(diagnostic);
    diagnostic.help.clone_from(&migration.help);

    // The first value holds for all inputs. Each of the other values belongs to a scenario.
    if position == 0 {
        context.report(argument.file, diagnostic);
    } else {
        // Without its provider and subject, `rf upgrade` doesn't list it and no migration applies.
        context.report_value(&values[position], diagnostic.without_facts());
    }
}

/// Checks whether a value is one of the `rejected` constants, which are written as strings.
fn is_rejected(value: &Type, rejected: &[String]) -> bool {
    if let Ok(string) = convert(value, &Type::STRING)
        && let Some(text) = string.as_str()
    {
        return rejected.iter().any(|constant| constant == text);
    }

    // An argument that rejects 0 and 1 has become a boolean. It also rejects a number that is not known, as in
    // `var.is_fast ? 1 : 0`.
    let is_number = matches!(value.shape(), TypeShape::Number(_)) && !value.is_null();
    is_number && rejected == ["0", "1"]
}
