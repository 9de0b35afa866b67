//! `malformed-argument`: a string that does not have the syntax that its cloud expects, such as a schedule.

mod google;
mod machine_types;
mod schedules;
mod table;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::syntax::document::Node;
use crate::syntax::pattern;
use crate::terraform::nested_blocks::attributes_at;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::purpose::is_placeholder;
use crate::types::Type;
use table::Syntax;

declare_lint! {
    name: "malformed-argument",
    group: Suspicious,
    summary: "schedule, duration, member, pattern or machine type that a cloud rejects",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    for resource in module.declarations.iter().filter(|found| found.resource().is_some()) {
        for (path, syntax) in table::arguments_of(&resource.symbol) {
            if !module.is_reliable(resource) || context.may_be_disabled(resource) {
                break;
            }
            for argument in attributes_at(context.sources().items(resource), path) {
                check_argument(argument, syntax, context);
            }
        }
    }
}

fn check_argument(argument: Node<'_>, syntax: &Syntax, context: &ModuleContext<'_>) {
    for value in context.values_of(argument) {
        // An argument such as `members` has a list of strings.
        let mut strings = value.parts().chain([&*value]).filter(|part| is_meant_as_is(part));
        let Some(reason) = strings.find_map(|string| (syntax.check)(string).err()) else {
            continue;
        };

        // The rules of the provider may have rejected the value already.
        if !context.has_type_error_at(argument.file, value.span) {
            // The reason can quote a part of the value.
            let message = if value.is_secret() {
                format!("invalid {}", syntax.noun)
            } else {
                format!("invalid {}: {reason}", syntax.noun)
            };
            context.report_value(&value, Diagnostic::new(NAME, value.span, message));
        }
    }
}

/// Checks whether a value is a string or a number that the provider passes on. It treats `""` like `null`.
fn is_meant_as_is(value: &Type) -> bool {
    let is_blank = |text: &str| text.is_empty() || is_placeholder(text);
    value.is_primitive() && !value.is_null() && !value.as_str().is_some_and(is_blank)
}

/// Checks a regular expression of Go. An unknown part can close any group, so only constants are checked.
fn check_pattern(value: &Type) -> Result<(), String> {
    match value.as_str() {
        Some(source) => pattern::groups(source).map(drop).map_err(|error| error.to_string()),
        None => Ok(()),
    }
}
