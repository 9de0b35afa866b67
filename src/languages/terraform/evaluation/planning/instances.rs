//! Decides which instances a block has in a scenario, from its `count`, `for_each` or `enabled`.

use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::model::Repetition;
use crate::languages::terraform::typing::analysis::context::ValueContext;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::blocks::repetition::{check_count, check_for_each};
use crate::semantic::types::{Marks, ObjectField, Type, convert};
use crate::syntax::document::Node;
use std::iter::repeat;

/// Whether a declaration has any instance in a scenario.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum InstancePresence {
    Present,
    Absent,
    #[default]
    Unknown,
}

/// The instances of a resource or a call.
pub(super) enum BlockInstances {
    /// The block is not repeated, and has one instance.
    Single,
    /// The block is not repeated, and `lifecycle { enabled = false }` turns it off.
    Disabled,
    /// The value of `count`.
    Count(usize),
    /// The value of `for_each`.
    ForEach(Type),
    /// The instances are not known. The block is evaluated once. If it is repeated, `count.index` or `each` is
    /// unknown in that evaluation.
    Unknown(Option<Repetition>),
}

impl BlockInstances {
    /// Returns the number of instances, if it is known.
    pub(crate) fn count(&self) -> Option<usize> {
        match self {
            Self::Single => Some(1),
            Self::Disabled => Some(0),
            Self::Count(count) => Some(*count),
            Self::ForEach(collection) => collection.length(),
            Self::Unknown(_) => None,
        }
    }

    /// Returns the context of each instance that is evaluated.
    pub(super) fn contexts(&self) -> Vec<ValueContext> {
        let with_index =
            |index| ValueContext { count_index: Some(index), ..ValueContext::default() };
        let with_each = |element| ValueContext { each: Some(element), ..ValueContext::default() };
        let numbered = |(position, context)| ValueContext { position: Some(position), ..context };

        match self {
            Self::Disabled => Vec::new(),
            Self::Single | Self::Unknown(None) => vec![ValueContext::default()],
            Self::Count(count) => {
                let indexes = (0..MAX_EVALUATIONS.min(*count)).map(Type::count);
                indexes.map(with_index).enumerate().map(numbered).collect()
            }
            Self::ForEach(collection) => {
                element_objects(collection).map(with_each).enumerate().map(numbered).collect()
            }
            Self::Unknown(Some(Repetition::Count)) => vec![with_index(Type::NUMBER.not_null())],
            Self::Unknown(Some(Repetition::ForEach)) => {
                vec![with_each(element_object(Type::STRING.not_null(), Type::UNKNOWN))]
            }
        }
    }

    /// Returns the value of the block from the `values` of its instances, which are in the order of
    /// [`Self::contexts`]. Returns `None` unless all instances are evaluated.
    pub(super) fn combine_values(&self, mut values: impl Iterator<Item = Type>) -> Option<Type> {
        let count = self.count()?;
        if count > MAX_EVALUATIONS {
            return None;
        }

        match self {
            Self::Count(_) => Some(Type::tuple(values.take(count))),
            Self::ForEach(collection) => {
                let mut fields = Vec::new();
                for (element, value) in element_objects(collection).zip(values) {
                    fields.push(ObjectField::new(element.field("key")?.as_str()?, value));
                }
                Some(Type::object(fields).marked(collection.all_marks() & Marks::ORIGIN))
            }
            Self::Single => values.next(),
            Self::Disabled => Some(Type::NULL),
            Self::Unknown(_) => None,
        }
    }

    /// Returns a tuple or an object with an unknown element for each instance of a repeated block, or `null` for a
    /// block that is turned off.
    pub(super) fn value_with_keys_only(&self) -> Option<Type> {
        match self {
            Self::Single => None,
            _ => self.combine_values(repeat(Type::UNKNOWN)),
        }
    }
}

/// Returns the value of `each`, or of the iterator of a `dynamic` block.
fn element_object(key: Type, value: Type) -> Type {
    Type::object([ObjectField::new("key", key), ObjectField::new("value", value)])
}

/// Returns the [`element_object`] for each element of a known collection, up to [`MAX_EVALUATIONS`].
pub(super) fn element_objects(collection: &Type) -> impl Iterator<Item = Type> {
    collection.keyed_parts().take(MAX_EVALUATIONS).map(|(key, value)| {
        element_object(key, value.clone())
            .marked(collection.marks() & (Marks::SECRET | Marks::ORIGIN))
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

/// Like [`plan_instances`], for a block whose `count` or `for_each` is unknown without a scenario. If the scenario does
/// not affect that argument, the instances stay unknown, and the argument is not evaluated.
pub(super) fn plan_instances_if_affected(
    evaluator: &mut BlockEvaluator<'_>,
    items: &[Node<'_>],
) -> Option<BlockInstances> {
    match find_repetition(items) {
        Some(repetition) if evaluator.needs_item(repetition) => {
            plan_repetition(evaluator, repetition)
        }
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
        return Some(BlockInstances::Single);
    };

    let is_enabled = convert(&evaluator.infer(enabled), &Type::BOOL).ok()?.as_bool()?;
    Some(if is_enabled { BlockInstances::Single } else { BlockInstances::Disabled })
}
