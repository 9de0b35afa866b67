//! Evaluates the arguments, the nested blocks and the conditions in one instance of a block.

use super::instances::element_objects;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::typing::analysis::context::BlockIterator;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::blocks::bodies::check_argument_or_enter;
use crate::languages::terraform::typing::blocks::remote_state::check_remote_state;
use crate::languages::terraform::typing::blocks::repetition::check_collection;
use crate::languages::terraform::typing::blocks::template_source::check_template_source;
use crate::messages::failed_validation;
use crate::semantic::types::{Certainty, Type, false_elements, infer_constant};
use crate::syntax::document::{DynamicNode, Node};
use crate::syntax::embedded_credentials::without_credentials;
use std::rc::Rc;

/// Evaluates the arguments and the preconditions of one instance of a resource. Provisioners and
/// postconditions only run in an apply.
pub(super) fn plan_body(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    check_template_source(evaluator, items);
    check_remote_state(evaluator, items);

    for &item in items {
        match &*item.name() {
            "count" | "for_each" | "provider" | "depends_on" | "provisioner" | "connection" => {}
            "lifecycle" => plan_conditions(evaluator, item.items().iter(), "precondition"),
            _ => plan_item(evaluator, item),
        }
    }
}

/// Evaluates an argument or a nested block, if the scenario affects it.
fn plan_item(evaluator: &mut BlockEvaluator<'_>, item: Node<'_>) {
    if !evaluator.needs_item(item) {
        return;
    }

    check_argument_or_enter(evaluator, item, |evaluator| {
        if item.is("dynamic") {
            for dynamic in item.dynamic_blocks() {
                plan_dynamic(evaluator, &dynamic);
            }
        } else {
            for nested_item in item.items().iter() {
                plan_item(evaluator, nested_item);
            }
        }
    });
}

/// Evaluates the content of a `dynamic` block once for each of its elements.
fn plan_dynamic(evaluator: &mut BlockEvaluator<'_>, dynamic: &DynamicNode<'_>) {
    visit_dynamic_elements(evaluator, dynamic, |evaluator| {
        for item in dynamic.block.items().iter() {
            if !item.is("for_each") && !item.is("iterator") {
                plan_item(evaluator, item);
            }
        }
    });
}

/// Runs `visit` for each known element of a `dynamic` block. Returns whether it has visited all elements.
pub(super) fn visit_dynamic_elements(
    evaluator: &mut BlockEvaluator<'_>,
    dynamic: &DynamicNode<'_>,
    mut visit: impl FnMut(&mut BlockEvaluator<'_>),
) -> bool {
    let Some(for_each) = dynamic.for_each() else { return false };
    let collection = check_collection(evaluator, for_each);
    if !collection.is_present() {
        return false;
    }

    let is_complete = collection.length().is_none_or(|length| length <= MAX_EVALUATIONS);
    if !is_complete {
        evaluator.omit(UncheckedValues::TooManyDynamicBlocks { limit: MAX_EVALUATIONS });
    }

    for (position, element) in element_objects(&collection).enumerate() {
        let name = Rc::from(&*dynamic.iterator);
        let iterator = BlockIterator { name, element, position: Some(position) };
        evaluator.context.iterators.push(iterator);
        visit(evaluator);
        evaluator.context.iterators.pop();
    }
    is_complete
}

/// Evaluates the conditions in the blocks of one type among `items`.
pub(super) fn plan_conditions<'m>(
    evaluator: &mut BlockEvaluator<'_>,
    items: impl IntoIterator<Item = Node<'m>>,
    block_type: &str,
) {
    for block in items.into_iter().filter(|item| item.is(block_type)) {
        for condition in block.items().iter().filter(|item| item.is("condition")) {
            plan_condition(evaluator, condition, block);
        }
    }
}

/// Evaluates the condition of a validation or a precondition, and reports if it is false.
fn plan_condition(evaluator: &mut BlockEvaluator<'_>, condition: Node<'_>, block: Node<'_>) {
    let Some(value) = evaluator.try_infer(condition) else { return };
    evaluator.expect_type(condition, &value, &Type::BOOL);

    if value.as_bool() == Some(false) {
        let error_message =
            block.attribute("error_message").map(|attribute| infer_constant(attribute).value);
        let message = error_message.as_ref().and_then(Type::as_str).map(without_credentials);
        let diagnostic =
            failed_validation::unmet(condition.value_span(), &block.name(), message.as_deref());
        let elements = evaluator.without_reporting(|scope| false_elements(scope, condition));
        evaluator.report_failure(Certainty::Evaluated, diagnostic.failing_at(elements));
    }
}
