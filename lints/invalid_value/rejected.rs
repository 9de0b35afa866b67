//! Values that a new major version of a provider no longer takes, as its migrations list them.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::migration::{new_demands, offer_fixes};
use crate::terraform::pass::ModuleContext;
use crate::types::{Shape, Type, convert};

pub(super) fn check(context: &ModuleContext<'_>) {
    let demands = new_demands(context, |migration| !migration.rejects.is_empty());
    if !demands.is_empty() {
        offer_fixes(context);
    }

    for (found, schema_fit) in demands {
        let [argument] = found.setting.items[..] else { continue };
        let rejects = &found.migration.rejects;
        let is_rejected =
            |value: &Type| match convert(value, &Type::STRING).ok().as_ref().and_then(Type::as_str)
            {
                Some(text) => rejects.iter().any(|rejected| rejected == text),
                // As in `var.is_fast ? 1 : 0`.
                None => {
                    matches!(value.shape(), Shape::Number(_))
                        && !value.is_null()
                        && *rejects == ["0", "1"]
                }
            };

        let message = format!("`{}` no longer takes this value", found.setting.name);
        let mut diagnostic = schema_fit.adjust_error(found.about(Diagnostic::new(
            NAME,
            argument.value_span(),
            message,
        )));
        diagnostic.text_mut().help.clone_from(&found.migration.help);

        match context.values_of(argument).iter().enumerate().find(|(_, value)| is_rejected(value)) {
            Some((0, _)) => context.report(argument.file, diagnostic),
            Some((_, in_scenario)) => context.report_value(in_scenario, diagnostic.into_public()),
            None => {}
        }
    }
}
