//! `malformed-argument`: a string that does not have the syntax that its cloud expects, such as a schedule.
//!
//! ```hcl
//! schedule_expression = "cron(0 2 * * SUN *)" # one of the two fields for the day has to be `?`
//! instance_type       = "m7i.lrage"
//! ```

mod cron;
mod google;
mod machine_types;
mod schedules;
mod table;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::nested_blocks::attributes_at;
use crate::languages::terraform::environments::placeholders::is_placeholder;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::semantic::types::Type;
use crate::syntax::document::Node;
use crate::syntax::pattern;
use table::{ArgumentSyntax, SyntaxUse};

declare_lint! {
    name: "malformed-argument",
    group: Suspicious,
    summary: "malformed schedule, duration, IAM member, pattern, or machine type",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for resource in context.module.declarations.iter().filter(|block| block.resource().is_some()) {
        let arguments = table::arguments_of(&resource.symbol);
        if arguments.is_empty() {
            continue;
        }
        if !context.module.is_reliable(resource) || context.may_be_disabled(resource) {
            continue;
        }

        for SyntaxUse { path, syntax } in arguments {
            for argument in attributes_at(context.sources().items(resource), path) {
                check_argument(argument, syntax, context);
            }
        }
    }
}

fn check_argument(argument: Node<'_>, syntax: &ArgumentSyntax, context: &ModuleContext<'_>) {
    for value in context.values_in_all_instances(argument) {
        // An argument such as `members` has a list of strings.
        let mut strings = value.parts().chain([&*value]).filter(|part| is_real_value(part));
        let Some(reason) = strings.find_map(|string| (syntax.check)(string).err()) else {
            continue;
        };

        // The rules of the provider may have rejected the value already.
        if context.has_type_error_at(argument.file, value.span) {
            continue;
        }

        // The reason can quote a part of the value.
        let message = if value.is_secret() {
            format!("invalid {}", syntax.noun)
        } else {
            format!("invalid {}: {reason}", syntax.noun)
        };
        context.report_value(&value, Diagnostic::new(NAME, value.span, message));
    }
}

/// Checks whether a value is a string or a number that reaches the cloud as it is. Providers treat `""` like
/// `null`, and a placeholder such as `CHANGE_ME` stands for the real value.
fn is_real_value(value: &Type) -> bool {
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
