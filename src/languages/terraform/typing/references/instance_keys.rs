//! Checks the instance key in a reference to a resource or a module call, such as the `[0]` in
//! `aws_instance.web[0].id`.
//!
//! In this file, `address_steps` is the number of steps before the key: 1 for `aws_instance.web`, and 2 for
//! `data.aws_ami.main`.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::languages::terraform::model::{Declaration, Repetition};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::missing_instance;
use crate::semantic::types::{Certainty, StepAccess, Type, TypeProblem, ValueReference};
use crate::span::Span;
use crate::syntax::fingerprint::Fingerprint;
use hcl_edit::expr::Expression;

/// Returns the diagnostic for an index that no instance has, such as `aws_instance.web[2]` with
/// `count = 2`.
pub(super) fn check_index_range(
    declaration: &Declaration,
    instances: &Type,
    reference: &ValueReference<'_>,
    address_steps: usize,
) -> Option<Diagnostic> {
    let index = match reference.steps.get(address_steps)?.access {
        StepAccess::Index(Expression::Number(index)) => index.as_u64()?,
        StepAccess::LegacyIndex(index) => index,
        _ => return None,
    };
    let count = instances.items()?.len();
    if index < count as u64 {
        return None;
    }

    let span = reference.span_to(address_steps + 1);
    Some(missing_instance::beyond_count(span, &declaration.symbol.address, index, count))
}

/// Returns the problem of a reference that lacks an instance key although its declaration is repeated,
/// or that has a key although its declaration is not repeated.
pub(super) fn check_instance_key(
    declaration: &Declaration,
    reference: &ValueReference<'_>,
    address_steps: usize,
    instance: &Type,
    evaluator: &BlockEvaluator<'_>,
) -> Option<TypeProblem> {
    let context = &evaluator.context;
    let address = &declaration.symbol.address;
    let steps_after_address = &reference.steps[address_steps..];
    let access = steps_after_address.first()?.access;
    let span = || reference.span_to(address_steps + 1);

    // `aws_vpc.main[0]` without `count` or `for_each`
    let Some(repetition) = declaration.repetition else {
        let certainty = certainty_of_instance_key(access, declaration)?;
        let diagnostic = invalid_reference::unexpected_key(span(), address);
        return Some(TypeProblem::failure(certainty, diagnostic));
    };

    let missing_key = |attribute| {
        let own_key = match repetition {
            Repetition::Count => context.count_index.as_ref().map(|_| "count.index"),
            Repetition::ForEach => context.each.as_ref().map(|_| "each.key"),
        };
        invalid_reference::missing_key(span(), (address, attribute), repetition.argument(), own_key)
    };
    let is_call = declaration.call().is_some();
    let selects_attribute =
        steps_after_address.len() == 2 && reference.name(address_steps + 1).is_some();

    match access {
        // `aws_instance.web.id`
        StepAccess::Attribute(name) if !is_call || repetition == Repetition::Count => {
            let is_paired = steps_after_address.len() == 1
                && means_matching_instance(declaration, span(), evaluator);
            let index = is_paired.then(|| {
                [Edit::insert(reference.span_to(address_steps).end as usize, "[count.index]")]
            });
            Some(TypeProblem::failure(Certainty::Always, missing_key(name).fix_from_help(index)))
        }
        // On a call with `for_each`, the `id` in `module.db.id` can also be the key of an instance. It is
        // only suspicious if the module has an output with this name.
        StepAccess::Attribute(name)
            if steps_after_address.len() == 1 && instance.field(name).is_some() =>
        {
            Some(TypeProblem::failure(Certainty::Possible, missing_key(name)))
        }
        // A splat such as `aws_instance.web[*].id` does not iterate over a map.
        StepAccess::Splat | StepAccess::LegacySplat
            if repetition == Repetition::ForEach && selects_attribute =>
        {
            let diagnostic =
                invalid_reference::splat_of_map(span(), reference.span_to(address_steps));
            Some(TypeProblem::failure(Certainty::Possible, diagnostic))
        }
        _ => None,
    }
}

/// Checks whether the reference at `span` can only mean the instance of `target` that has the current `count.index`.
fn means_matching_instance(
    target: &Declaration,
    span: Span,
    evaluator: &BlockEvaluator<'_>,
) -> bool {
    let sources = &evaluator.facts.sources;
    let count_of = |block: &Declaration| {
        let tree = sources.argument(block, "count")?.tree()?;
        Some(Fingerprint::exact(tree.expression(), tree.source()))
    };
    let has_same_count = |owner: &Declaration| {
        owner.id != target.id
            && count_of(owner).is_some_and(|count| Some(count) == count_of(target))
    };
    if evaluator.context.count_index.is_none() || !evaluator.owner.is_some_and(has_same_count) {
        return false;
    }

    // In `element(aws_subnet.a.id, count.index)` and `subnet_ids = aws_subnet.a.id`, a splat is more likely meant.
    let Some(argument) = sources.attribute_at(evaluator.current_file(), span) else { return false };
    let before = argument.text(Span { end: span.start, ..argument.value_span() });
    let takes_list = argument.name().ends_with('s') && !before.starts_with('{');
    !takes_list && !before.contains('(') && !argument.has_name_in_code("for")
}

/// Returns how certain it is that the step after an address is an instance key, such as `[0]` or
/// `[count.index]`. Returns `None` if the step may select an attribute or an output.
fn certainty_of_instance_key(
    access: StepAccess<'_>,
    declaration: &Declaration,
) -> Option<Certainty> {
    let is_call = declaration.call().is_some();

    // On a call, a string or `each.key` can be the name of an output: `module.db["id"]`.
    match access {
        StepAccess::LegacyIndex(_) | StepAccess::Index(Expression::Number(_)) => {
            Some(Certainty::Always)
        }
        StepAccess::Index(Expression::String(_)) if !is_call => Some(Certainty::Always),
        StepAccess::Index(Expression::Traversal(key)) => match key.expr.as_variable()?.as_str() {
            "count" => Some(Certainty::Possible),
            "each" if !is_call => Some(Certainty::Possible),
            _ => None,
        },
        _ => None,
    }
}
