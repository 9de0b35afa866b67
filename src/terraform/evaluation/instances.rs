//! Evaluates a block in a scenario, once for each of its instances.

use super::MAX_EVALUATIONS;
use crate::diagnostic::omission::UncheckedValues;
use crate::messages::failed_validation;
use crate::syntax::document::{DynamicNode, Node};
use crate::terraform::model::Repetition;
use crate::terraform::typing::bodies::check_argument_or_enter;
use crate::terraform::typing::context::{BlockIterator, ValueContext};
use crate::terraform::typing::evaluator::{BlockEvaluator, item_named};
use crate::terraform::typing::remote_state::check_remote_state;
use crate::terraform::typing::repetition::{check_collection, check_count, check_for_each};
use crate::terraform::typing::template_source::check_template_source;
use crate::types::{Certainty, CollectionKind, Marks, ObjectField, Type, convert, infer_constant};
use std::iter::repeat;
use std::rc::Rc;

/// The instances of a resource or a call.
pub(super) enum BlockInstances {
    /// The block is not repeated. It exists unless its `lifecycle` has `enabled = false`.
    Single { exists: bool },
    /// The value of `count`.
    Count(usize),
    /// The value of `for_each`.
    ForEach(Type),
    /// The instances are not known. The block is evaluated once, with an unknown `count.index` or `each`.
    Unknown(Option<Repetition>),
}

impl BlockInstances {
    pub(super) fn count(&self) -> Option<usize> {
        match self {
            Self::Single { exists } => Some(usize::from(*exists)),
            Self::Count(count) => Some(*count),
            Self::ForEach(collection) => collection.length(),
            Self::Unknown(_) => None,
        }
    }

    /// Returns the context of each instance that is evaluated.
    pub(super) fn contexts(&self) -> Vec<ValueContext> {
        let with_index = |index| ValueContext { index: Some(index), ..ValueContext::default() };
        let with_each = |element| ValueContext { each: Some(element), ..ValueContext::default() };

        match self {
            Self::Single { exists: false } => Vec::new(),
            Self::Single { exists: true } | Self::Unknown(None) => vec![ValueContext::default()],
            Self::Count(count) => {
                (0..MAX_EVALUATIONS.min(*count)).map(Type::count).map(with_index).collect()
            }
            Self::ForEach(collection) => iterators(collection).map(with_each).collect(),
            Self::Unknown(Some(Repetition::Count)) => vec![with_index(Type::NUMBER.not_null())],
            Self::Unknown(Some(Repetition::ForEach)) => {
                vec![with_each(iterator(Type::STRING.not_null(), Type::UNKNOWN))]
            }
        }
    }

    /// Returns the value of the block from the `values` of its instances, which are in the order of
    /// [`Self::contexts`]. Returns `None` unless all instances are evaluated.
    pub(super) fn collect(&self, mut values: impl Iterator<Item = Type>) -> Option<Type> {
        let count = self.count().filter(|count| *count <= MAX_EVALUATIONS)?;
        match self {
            Self::Count(_) => Some(Type::tuple(values.take(count))),
            Self::ForEach(collection) => {
                let mut fields = Vec::new();
                for (element, value) in iterators(collection).zip(values) {
                    fields.push(ObjectField::new(element.field("key")?.as_str()?, value));
                }
                Some(Type::object(fields).marked(collection.all_marks() & Marks::ORIGIN))
            }
            Self::Single { exists: true } => values.next(),
            Self::Single { exists: false } => Some(Type::NULL),
            Self::Unknown(_) => None,
        }
    }

    /// Returns a tuple or an object with an unknown element for each instance of a repeated block, or `null` for a
    /// block that is turned off.
    pub(super) fn keys(&self) -> Option<Type> {
        match self {
            Self::Single { exists: true } => None,
            _ => self.collect(repeat(Type::UNKNOWN)),
        }
    }
}

/// Returns the value of `each`, or of the iterator of a `dynamic` block.
fn iterator(key: Type, value: Type) -> Type {
    Type::object([ObjectField::new("key", key), ObjectField::new("value", value)])
}

/// Returns the [`iterator`] for each element of a known collection, up to [`MAX_EVALUATIONS`].
fn iterators(collection: &Type) -> impl Iterator<Item = Type> {
    collection.parts().take(MAX_EVALUATIONS).enumerate().map(|(index, value)| {
        let key = match collection.fields() {
            Some(fields) => Type::string(fields[index].name.clone()),
            None if collection.kind() == Some(CollectionKind::Set) => value.clone(),
            None => Type::count(index),
        };
        iterator(key, value.clone()).marked(collection.marks() & (Marks::SECRET | Marks::ORIGIN))
    })
}

/// Evaluates `count`, `for_each` or `enabled` among the items of a block. Returns `None` if the
/// instances are not known.
pub(super) fn plan_instances(
    evaluator: &mut BlockEvaluator<'_>,
    items: &[Node<'_>],
) -> Option<BlockInstances> {
    match find_repetition(items) {
        Some(repetition) => plan_repetition(evaluator, repetition),
        None => plan_single_instance(evaluator, items),
    }
}

/// Like [`plan_instances`], for a block whose `count` or `for_each` is unknown without a scenario. That value stays
/// unknown if the scenario does not affect it.
pub(super) fn plan_instances_if_affected(
    evaluator: &mut BlockEvaluator<'_>,
    items: &[Node<'_>],
) -> Option<BlockInstances> {
    match find_repetition(items) {
        Some(repetition) if evaluator.needs(repetition) => plan_repetition(evaluator, repetition),
        Some(_) => None,
        None => plan_single_instance(evaluator, items),
    }
}

fn find_repetition<'a>(items: &[Node<'a>]) -> Option<Node<'a>> {
    item_named(items, "count").or_else(|| item_named(items, "for_each"))
}

fn plan_repetition(
    evaluator: &mut BlockEvaluator<'_>,
    repetition: Node<'_>,
) -> Option<BlockInstances> {
    if repetition.is("count") {
        let count = check_count(evaluator, repetition);
        return count.as_number()?.as_index().map(BlockInstances::Count);
    }

    let collection = check_for_each(evaluator, repetition);
    collection.is_present().then_some(BlockInstances::ForEach(collection))
}

/// Decides whether a block that is not repeated exists. OpenTofu can turn it off with `lifecycle { enabled = var.on }`.
fn plan_single_instance(
    evaluator: &mut BlockEvaluator<'_>,
    items: &[Node<'_>],
) -> Option<BlockInstances> {
    let lifecycle = item_named(items, "lifecycle");
    let Some(enabled) = lifecycle.and_then(|lifecycle| lifecycle.attribute("enabled")) else {
        return Some(BlockInstances::Single { exists: true });
    };
    let exists = convert(&evaluator.infer(enabled), &Type::BOOL).ok()?.as_bool()?;
    Some(BlockInstances::Single { exists })
}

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
    if !evaluator.needs(item) {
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

    let is_complete = collection.length() <= Some(MAX_EVALUATIONS);
    if !is_complete {
        evaluator.omit(UncheckedValues::TooManyDynamicBlocks { limit: MAX_EVALUATIONS });
    }

    for element in iterators(&collection) {
        let iterator = BlockIterator { name: Rc::from(&*dynamic.iterator), element };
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
        let message = block.attribute("error_message").map(|message| infer_constant(message).value);
        let message = message.as_ref().and_then(Type::as_str);
        let diagnostic = failed_validation::unmet(condition.value_span(), &block.name(), message);
        evaluator.fail(Certainty::Evaluated, diagnostic);
    }
}
