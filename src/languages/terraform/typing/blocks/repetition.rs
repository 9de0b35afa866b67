//! Checks the values of `count` and `for_each`, and gives `count.index`, `each` and the iterators of `dynamic`
//! blocks their types.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::languages::terraform::typing::analysis::context::Occasions;
use crate::languages::terraform::typing::analysis::evaluator::{
    BlockEvaluator, item_named, with_remedy,
};
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::messages::{exposed_value, invalid_repetition, late_repetition};
use crate::semantic::eval::Number;
use crate::semantic::types::{
    Certainty, CollectionKind, Marks, ObjectField, Type, TypeProblem, TypeShape, convert,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::parse::{builtin_call, unwrapped};
use crate::syntax::token::TokenKind;

/// Checks `count` and `for_each` among the items of a block. Updates the context for the remaining items:
/// it defines `count.index` and `each`, and limits when they are evaluated.
pub(super) fn check_repetition(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    evaluator.context.referring_part = ReferringPart::Repetition;
    let count = item_named(items, "count").map(|count| check_count(evaluator, count));
    let collection =
        item_named(items, "for_each").map(|for_each| check_for_each(evaluator, for_each));
    evaluator.context.referring_part = ReferringPart::Whole;

    for value in count.iter().chain(&collection) {
        if value.is_present()
            && let Some(owner) = evaluator.owner
        {
            evaluator.walk.on_event(WalkEvent::KnownInstances(owner.id));
        }

        // The block may have no instances, and then a plan does not evaluate its body.
        let occasions =
            if is_guard(value) { Occasions::InGuardedPlans } else { Occasions::InSomePlans };
        evaluator.context.limit(occasions);
    }

    evaluator.context.count_index = if count.is_some() { Some(Type::NUMBER) } else { None };
    evaluator.context.each =
        collection.map(|collection| iterator_type(Type::STRING.not_null(), &collection));
}

/// Checks a `count`, and returns it as a number. An invalid `count` gives an unknown value.
pub(crate) fn check_count(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) -> Type {
    let value = evaluator.infer(attribute);
    let span = attribute.value_span();
    let is_negative_or_fraction =
        |count: &Type| count.as_number().is_some_and(|number| number.as_index().is_none());

    let diagnostic = match convert(&value, &Type::NUMBER) {
        _ if value.is_null() => invalid_repetition::count(span, &value.instead_of("a number")),
        Err(_) if matches!(value.shape(), TypeShape::Bool(_)) => diagnose_boolean_count(attribute),
        Err(mismatches) => invalid_repetition::count(span, &mismatches[0].reason),
        Ok(count) if is_negative_or_fraction(&count) => {
            invalid_repetition::count(span, "expected a whole number of at least 0")
        }
        Ok(_) if value.marks().intersects(Marks::EPHEMERAL) => {
            exposed_value::ephemeral(span, "`count`")
        }
        Ok(_) if value.marks().intersects(Marks::LATE) => late_repetition::count(span),
        Ok(count) => return count,
    };

    let diagnostic = with_remedy(diagnostic, "count", attribute, (&value, &Type::NUMBER));
    evaluator.report_failure(evaluator.values.certainty(&value), diagnostic);
    Type::UNKNOWN
}

/// Returns the diagnostic for `count = var.on`.
fn diagnose_boolean_count(attribute: Node<'_>) -> Diagnostic {
    let span = attribute.value_span();
    let diagnostic = invalid_repetition::boolean_count(span);

    // The fix appends `? 1 : 0`, which would only apply to a part of a conditional.
    let is_operand = attribute.tree().is_some_and(|tree| !tree.expression().is_conditional());
    if is_operand && can_be_wrapped(attribute) {
        return diagnostic.fix(invalid_repetition::convert_to_count(span));
    }
    diagnostic
}

/// Checks that a `for_each` is a map or a set of strings, and returns its value. An invalid value
/// gives an unknown value.
pub(crate) fn check_for_each(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) -> Type {
    let value = evaluator.infer(attribute);
    let Some(problem) = find_for_each_problem(evaluator, attribute, &value) else { return value };

    let certainty = problem.certainty.min(evaluator.values.certainty(&value));
    evaluator.report_failure(certainty, problem.diagnostic);
    Type::UNKNOWN
}

/// Returns the reason why `value` cannot be the `for_each` of a resource or a call.
fn find_for_each_problem(
    evaluator: &BlockEvaluator<'_>,
    attribute: Node<'_>,
    value: &Type,
) -> Option<TypeProblem> {
    let span = attribute.value_span();
    let is_set = value.kind() == Some(CollectionKind::Set);
    let has_strings =
        || matches!(value.element().shape(), TypeShape::String(_) | TypeShape::Unknown);
    let wrong_value = |description: &str| {
        let diagnostic = invalid_repetition::for_each(span, description);
        with_remedy(diagnostic, "for_each", attribute, (value, &Type::UNKNOWN))
    };

    if value.is_null() {
        return Some(TypeProblem::failure(Certainty::Always, wrong_value("`null`")));
    }

    // `for_each = ["a", "b"]` needs `toset`, unless the strings cannot be keys.
    if value.is_primitive() || (value.is_sequence() && !is_set) {
        let mut diagnostic = wrong_value(value.noun());
        let are_keys =
            has_strings() && !value.all_marks().intersects(Marks::LATE | Marks::CONFIDENTIAL);
        if value.is_sequence() && are_keys && can_be_wrapped(attribute) {
            diagnostic = diagnostic.fix(Fix::call(span, "toset"));
        }
        return Some(TypeProblem::failure(Certainty::Always, diagnostic));
    }

    // An empty set is valid whatever its type is, and a set that is not known may be empty.
    if is_set && !has_strings() && value.length() != Some(0) {
        let certainty = if value.is_present() { Certainty::Always } else { Certainty::Possible };
        let diagnostic = wrong_value(&format!("a set with {}", value.element().noun()));
        return Some(TypeProblem::failure(certainty, diagnostic));
    }
    if is_set && value.parts().any(Type::is_null) {
        return Some(TypeProblem::failure(Certainty::Always, wrong_value("a set with `null`")));
    }

    find_mark_problem(evaluator, span, value)
}

/// Returns the problem of a `for_each` that has the right type, but is sensitive, ephemeral or only known after
/// the apply.
fn find_mark_problem(
    evaluator: &BlockEvaluator<'_>,
    span: Span,
    value: &Type,
) -> Option<TypeProblem> {
    if value.marks().intersects(Marks::SENSITIVE) {
        let certainty =
            if evaluator.walk.has_inputs() { Certainty::Always } else { Certainty::of(value) };
        return Some(TypeProblem::failure(certainty, exposed_value::sensitive_keys(span)));
    }
    if value.marks().intersects(Marks::EPHEMERAL) {
        let diagnostic = exposed_value::ephemeral(span, "`for_each`");
        return Some(TypeProblem::failure(Certainty::Always, diagnostic));
    }

    // The elements of a set are its keys, so they have to be known in the plan too.
    let is_set = value.kind() == Some(CollectionKind::Set);
    let key_marks = if is_set { value.all_marks() } else { value.marks() };
    if key_marks.intersects(Marks::LATE) {
        return Some(TypeProblem::failure(Certainty::Always, late_repetition::keys(span)));
    }
    None
}

/// Checks a `for_each` that accepts any collection, and returns its value.
pub(crate) fn check_collection(evaluator: &mut BlockEvaluator<'_>, for_each: Node<'_>) -> Type {
    let value = evaluator.infer(for_each);
    if value.is_null() || value.is_primitive() {
        let reason = value.instead_of("a collection");
        let diagnostic = invalid_repetition::iteration(for_each.value_span(), &reason);
        let diagnostic = with_remedy(diagnostic, "dynamic", for_each, (&value, &Type::UNKNOWN));
        evaluator.report_failure(Certainty::of(&value), diagnostic);
    }
    value
}

/// Checks the `for_each` of a `dynamic` or `import` block, and returns the type of its iterator.
/// Records in the context when the content of the block is evaluated.
pub(super) fn check_iteration(evaluator: &mut BlockEvaluator<'_>, for_each: Node<'_>) -> Type {
    let value = check_collection(evaluator, for_each);

    let occasions = occasions_of_content(for_each, &value);
    evaluator.context.limit(occasions);

    let is_same_for_all_inputs = occasions == Occasions::InSomePlans;
    if is_same_for_all_inputs
        && let Some(owner) = evaluator.owner
        && value.length().is_some_and(|length| length > 0)
    {
        evaluator.walk.on_event(WalkEvent::KnownElements(owner.id, for_each));
    }

    iterator_type(value.key().marked(Marks::DEFERRED), &value)
}

/// Returns when Terraform evaluates the content of a `dynamic` or `import` block whose `for_each` has this `value`.
fn occasions_of_content(for_each: Node<'_>, value: &Type) -> Occasions {
    if is_guard(value) {
        // `for_each = try(var.rules, [])` only hides failures in its arguments. Unless it is known to
        // be empty, failures in the content of the block are still reported.
        if value.length() != Some(0) && is_try_call(for_each) {
            return Occasions::ForSomeInputs;
        }
        return Occasions::BehindGuard;
    }

    let is_same_for_all_inputs = value.is_present() && Certainty::of(value) == Certainty::Always;
    if is_same_for_all_inputs { Occasions::InSomePlans } else { Occasions::ForSomeInputs }
}

/// Returns the object with the `key` and the `value` of an element of `collection`.
fn iterator_type(key: Type, collection: &Type) -> Type {
    let value = collection.element().marked(Marks::DEFERRED);
    Type::object([ObjectField::new("key", key), ObjectField::new("value", value)])
        .marked(collection.marks() & Marks::ORIGIN)
}

/// Checks whether the value of `count` or `for_each` is 0 or empty, or depends on a test such as
/// `can(…)`. Failures in the block can then be intended.
fn is_guard(value: &Type) -> bool {
    value.marks().intersects(Marks::GUARD)
        || value.length() == Some(0)
        || value.as_number().is_some_and(Number::is_zero)
}

/// Checks whether the value of an attribute is a call of `try`.
fn is_try_call(attribute: Node<'_>) -> bool {
    let Some(tree) = attribute.tree() else { return false };
    builtin_call(unwrapped(tree.expression()), "try").is_some()
}

/// Checks whether a fix can wrap a value, as in `toset(…)`. It cannot in JSON, or around a heredoc.
fn can_be_wrapped(attribute: Node<'_>) -> bool {
    let Some(ValueRef::Native(tokens)) = attribute.value() else { return false };
    tokens.iter().all(|token| token.kind != TokenKind::OpenHeredoc)
}
