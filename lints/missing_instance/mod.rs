//! `missing-instance`: an instance such as `x[0]` that may not exist.
//!
//! ```hcl
//! resource "terraform_data" "pager" {
//!   count = var.has_pager ? 1 : 0
//! }
//!
//! output "pager" {
//!   value = terraform_data.pager[0].id # lacks the condition `var.has_pager`
//! }
//! ```
//!
//! This pass compares the condition in the `count` of `x` with the conditions around each use of `x[0]`. The engine
//! reports the instances that do not exist in a scenario. It uses the function in `messages.rs`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/typing/references/instance_keys.rs`

pub(crate) mod messages;
mod uses;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::guards::Guard;
use crate::languages::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::semantic::eval::Number;
use crate::semantic::types::Marks;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::is_name_part;
use foldhash::HashSet;
use uses::{InstanceUse, uses_in};

declare_lint! {
    name: "missing-instance",
    group: Correctness,
    summary: "reference to a resource or module instance that might not exist",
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
        if !module.is_reliable(user) {
            continue;
        }

        // Fast path: most declarations refer to nothing with a `count`.
        if !context.interface().referenced_declarations(user).any(has_count) {
            continue;
        }

        for instance_use in uses_in(user, context) {
            if let Some(diagnostic) = check_use(&instance_use, user, context) {
                context.report(instance_use.file, diagnostic);
            }
        }
    }
}

/// Returns a diagnostic if the declaration `user` can evaluate a use while its instance does not exist.
fn check_use(
    instance_use: &InstanceUse<'_>,
    user: &Declaration,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let InstanceUse { target, index, span, .. } = *instance_use;

    let count = context.sources().items(target).into_iter().find(|item| item.is("count"))?;
    let count_value = context.value_of(count);
    let Some(instance_count) = count_value.as_number().and_then(Number::as_index) else {
        return check_conditions(instance_use, user, count, context);
    };
    if index < instance_count as u64 {
        return None;
    }

    // A use under a condition may never be evaluated.
    if !instance_use.guard.is_empty() {
        return None;
    }

    // Terraform only learns a deferred `count` when it has all inputs.
    if count_value.marks().intersects(Marks::DEFERRED) {
        return None;
    }

    Some(messages::beyond_count(span, &target.symbol.address, index, instance_count))
}

/// Returns a diagnostic if the conditions around a use do not imply the condition in the `count` of its target.
fn check_conditions(
    instance_use: &InstanceUse<'_>,
    user: &Declaration,
    count: Node<'_>,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let InstanceUse { target, index, file, span, ref guard } = *instance_use;
    let address = &target.symbol.address;
    let scenarios = context.scenarios();

    // A condition only tells whether the first instance exists.
    if index > 0 {
        return None;
    }

    // The engine has already reported this use for a scenario.
    if scenarios.has_mistake_at(file, span) {
        return None;
    }

    // Only a `count` with a form such as `condition ? 1 : 0` can be compared.
    let count_condition = Guard::from_repetition(count, context.guards());
    if count_condition.is_partial {
        return None;
    }

    // value = var.has_pager ? null : terraform_data.pager[0].id
    let count_location = context.location(count.file, count.value_span(), file);
    if count_condition.excludes(guard) {
        let message = format!("`{address}` never has an instance here");
        let diagnostic = Diagnostic::new(NAME, span, message)
            .label(format!("`{address}[0]` does not exist"))
            .related_at(count_location, "`count` is set here")
            .help(format!("guard this reference with `{count_condition}`"));
        return Some(diagnostic.likely_mistake());
    }

    if scenarios.has_instance_when_needed(target, user) {
        return None;
    }

    // The use needs the condition of the `count` too. This is only a warning, since the condition may be true for
    // all real inputs.
    let missing_condition = count_condition.clone().without(guard)?;
    if may_follow_from_validations([&count_condition, guard], context) {
        return None;
    }

    let attribute = attribute_after(span, context.sources().text(file));
    let diagnostic = Diagnostic::new(NAME, span, format!("`{address}` may have no instance here"))
        .label(format!("`{address}[0]` may not exist"))
        .related_at(count_location, "`count` is set here")
        .help(format!(
            "guard this reference with `{missing_condition}`, \
             or use `one({address}[*]{attribute})` to get `null` instead"
        ));
    Some(diagnostic.likely_mistake())
}

/// Checks whether a validation ties a variable in one of the `guards` to another variable. A chain of such validations
/// can make one guard imply the other.
fn may_follow_from_validations(guards: [&Guard; 2], context: &ModuleContext<'_>) -> bool {
    let interface = context.interface();
    let operands = guards.into_iter().flat_map(|guard| guard.requirements(context.typing()));

    let mut tested = HashSet::default();
    for (file, span) in operands.map(|operand| operand.place) {
        let Some(owner) = context.declaration_at(file, span) else { continue };
        tested.extend(interface.variables_at(owner, file, span).iter().map(|it| it.id));
    }

    context.module.symbols(SymbolKind::Variable).any(|variable| {
        let mut others = interface.variables_at(variable, variable.file, variable.span);
        others.retain(|other| other.id != variable.id);
        others.iter().any(|other| tested.contains(&variable.id) || tested.contains(&other.id))
    })
}

/// Returns the step like `.id` that follows the reference at `span`, or an empty text.
fn attribute_after(span: Span, text: &str) -> &str {
    let rest = &text[span.end as usize..];
    let Some(name) = rest.strip_prefix('.') else { return "" };

    let length = name.find(|c| !is_name_part(c)).unwrap_or(name.len());
    if length == 0 { "" } else { &rest[..=length] }
}
