//! `missing-instance`: an instance such as `x[0]` that may not exist.
//!
//! This pass compares the condition in the `count` of `x` with the conditions around each use of `x[0]`.
//! Instances that do not exist in a scenario are reported by the engine, with the function in `messages.rs`.

pub(crate) mod messages;
mod uses;

use crate::diagnostic::Diagnostic;
use crate::eval::Number;
use crate::lint::declare_lint;
use crate::syntax::document::Node;
use crate::terraform::guards::Guard;
use crate::terraform::model::{Declaration, Repetition};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::types::Marks;
use uses::{Use, uses_in};

declare_lint! {
    name: "missing-instance",
    group: Correctness,
    summary: "instance of a resource or module that may not exist",
    languages: [Terraform],
    reported_for: Unit,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_be_overridden() {
        return;
    }

    let has_count = |declaration: &Declaration| declaration.repetition == Some(Repetition::Count);
    for user in &module.declarations {
        if !module.is_reliable(user) || !context.interface().referenced_by(user).any(has_count) {
            continue;
        }

        for found in uses_in(user, context) {
            if let Some(diagnostic) = check_use(&found, user, context) {
                context.report(found.file, diagnostic);
            }
        }
    }
}

/// Returns a diagnostic if the declaration `user` can evaluate a use while its instance does not exist.
fn check_use(
    found: &Use<'_>,
    user: &Declaration,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let count = context.sources().items(found.used).into_iter().find(|item| item.is("count"))?;
    let value = context.value_of(count);
    let Some(instance_count) = value.as_number().and_then(Number::as_index) else {
        return check_conditions(found, user, count, context);
    };

    // With a constant `count`, a larger index certainly fails, unless the use is conditional or Terraform
    // only learns the `count` when it has all inputs.
    let is_certain = found.guard.is_empty() && !value.marks().has(Marks::DEFERRED);
    if found.index < instance_count as u64 || !is_certain {
        return None;
    }
    let address = &found.used.symbol.address;
    Some(messages::beyond_count(found.span, address, found.index, instance_count))
}

/// Returns a diagnostic if the conditions around a use do not imply the one in the `count` of the used block.
fn check_conditions(
    found: &Use<'_>,
    user: &Declaration,
    count: Node<'_>,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let Use { used, index, file, span, .. } = *found;
    let address = &used.symbol.address;

    // A condition only tells whether the first instance exists, so other indexes are skipped. So is a use
    // that is already reported for a scenario.
    let scenarios = context.scenarios();
    if index > 0 || scenarios.has_mistake_at(file, span) {
        return None;
    }

    let needed =
        Some(Guard::of_count(count, context.guards())).filter(|guard| !guard.is_partial)?;
    let count_location = context.location(count.file, count.value_span(), file);
    if needed.excludes(&found.guard) {
        let diagnostic =
            Diagnostic::new(NAME, span, format!("`{address}` never has an instance here"))
                .related_at(count_location, "its number of instances")
                .help(format!("only use it if `{needed}`"));
        return Some(diagnostic.warning());
    }
    if scenarios.has_instance_when_needed(used, user) {
        return None;
    }

    // With `count = condition ? 1 : 0`, the use needs the same condition. This is only a warning, since the
    // condition may be true for all real inputs.
    let missing = needed.without(&found.guard)?;
    let diagnostic = Diagnostic::new(NAME, span, format!("`{address}` may have no instance here"))
        .related_at(count_location, "its number of instances")
        .help(format!("only use it if `{missing}`, or write `one({address}[*].…)`"));
    Some(diagnostic.warning())
}
