//! Evaluates a block in a scenario, once for each of its instances.

use super::MAX_EVALUATIONS;
use crate::messages::failed_validation;
use crate::omission::OmissionKind;
use crate::syntax::document::{Dynamic, Node};
use crate::terraform::model::Repetition;
use crate::terraform::typing::checker::{Checker, find};
use crate::terraform::typing::context::{BlockIterator, Context, Section};
use crate::types::{Certainty, Collection, Field, Marks, Type, convert, infer_constant};
use std::iter::repeat;
use std::sync::Arc;

/// The instances of a resource or a call.
pub(super) enum Instances {
    /// The block is not repeated. It exists unless its `lifecycle` has `enabled = false`.
    Single { exists: bool },
    /// The value of `count`.
    Count(usize),
    /// The value of `for_each`.
    ForEach(Type),
    /// The instances are not known. The block is evaluated once, with an unknown `count.index` or `each`.
    Unknown(Option<Repetition>),
}

impl Instances {
    pub(super) fn count(&self) -> Option<usize> {
        match self {
            Self::Single { exists } => Some(usize::from(*exists)),
            Self::Count(count) => Some(*count),
            Self::ForEach(collection) => collection.length(),
            Self::Unknown(_) => None,
        }
    }

    /// Returns the context of each instance that is evaluated.
    pub(super) fn contexts<'m>(&self, block: &Context<'m>) -> Vec<Context<'m>> {
        let with_index = |index| Context { index: Some(index), ..block.clone() };
        let with_each = |each| Context { each: Some(each), ..block.clone() };

        match self {
            Self::Single { exists: false } => Vec::new(),
            Self::Single { exists: true } | Self::Unknown(None) => vec![block.clone()],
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
                for (each, value) in iterators(collection).zip(values) {
                    fields.push(Field::new(each.field("key")?.as_str()?, value));
                }
                Some(Type::object(fields).marked(collection.all_marks() & Marks::ORIGIN))
            }
            Self::Single { exists: true } => values.next(),
            Self::Single { exists: false } | Self::Unknown(_) => None,
        }
    }

    /// Returns a tuple or an object with an unknown element for each instance of a repeated block.
    pub(super) fn keys(&self) -> Option<Type> {
        match self {
            Self::Single { .. } => None,
            _ => self.collect(repeat(Type::UNKNOWN)),
        }
    }
}

fn iterator(key: Type, value: Type) -> Type {
    Type::object([Field::new("key", key), Field::new("value", value)])
}

/// Returns the objects with the `key` and the `value` of the first elements of a known collection.
fn iterators(collection: &Type) -> impl Iterator<Item = Type> {
    collection.parts().take(MAX_EVALUATIONS).enumerate().map(|(index, value)| {
        let key = match collection.fields() {
            Some(fields) => Type::string(Arc::clone(&fields[index].name)),
            None if collection.kind() == Some(Collection::Set) => value.clone(),
            None => Type::count(index),
        };
        iterator(key, value.clone()).marked(collection.marks() & (Marks::SECRET | Marks::ORIGIN))
    })
}

impl<'m> Checker<'m> {
    /// Evaluates `count`, `for_each` or `enabled` among the items of a block. Returns `None` if the
    /// instances are not known.
    pub(super) fn plan_instances(
        &mut self,
        items: &[Node<'m>],
        is_known_without_scenario: bool,
    ) -> Option<Instances> {
        if let Some(repetition) = find(items, "count").or_else(|| find(items, "for_each")) {
            // A value that is unknown without a scenario stays unknown if the scenario does not affect it.
            if !is_known_without_scenario && !self.is_in_focus(repetition) {
                return None;
            }

            if repetition.is("count") {
                return self.check_count(repetition).as_number()?.as_index().map(Instances::Count);
            }
            let collection = self.check_for_each(repetition);
            return collection.is_present().then_some(Instances::ForEach(collection));
        }

        let lifecycle = find(items, "lifecycle");
        let Some(enabled) = lifecycle.and_then(|lifecycle| lifecycle.attribute("enabled")) else {
            return Some(Instances::Single { exists: true });
        };
        let exists = convert(&self.infer(enabled), &Type::BOOL).ok()?.as_bool()?;
        Some(Instances::Single { exists })
    }

    /// Evaluates the arguments and the preconditions of one instance of a resource. Provisioners and
    /// postconditions only run in an apply.
    pub(super) fn plan_resource(&mut self, items: &[Node<'m>]) {
        self.check_template_source(items);

        for &item in items {
            match &*item.name() {
                "count" | "for_each" | "provider" | "depends_on" | "provisioner" | "connection" => {
                }
                "lifecycle" => {
                    for block in item.items().iter().filter(|block| block.is("precondition")) {
                        self.check_conditions(block, Section::Condition);
                    }
                }
                _ => self.check_item(item),
            }
        }
    }

    /// Evaluates the content of a `dynamic` block for each of its elements, if these are known.
    pub(in crate::terraform::typing) fn plan_dynamic(&mut self, dynamic: &Dynamic<'m>) {
        let Some(for_each) = dynamic.for_each() else { return };
        let collection = self.check_collection(for_each);
        if !collection.is_present() {
            return;
        }
        if collection.length() > Some(MAX_EVALUATIONS) {
            let reason = format!(
                "only the first {MAX_EVALUATIONS} elements of a `dynamic` block are evaluated"
            );
            self.omissions.add(OmissionKind::Values, &reason, None);
        }

        for element in iterators(&collection) {
            let iterator = BlockIterator { name: dynamic.iterator.clone(), of: element };
            self.context.iterators.push(iterator);
            self.check_items_except(dynamic.block.items().iter(), &["for_each", "iterator"]);
            self.context.iterators.pop();
        }
    }

    /// Evaluates the condition of a validation or a precondition, and reports if it is false.
    pub(in crate::terraform::typing) fn plan_condition(
        &mut self,
        condition: Node<'m>,
        block: Node<'m>,
    ) {
        let Some(value) = self.try_infer(condition) else { return };
        self.expect_type(condition, &value, &Type::BOOL);

        if value.as_bool() == Some(false) {
            let message =
                block.attribute("error_message").map(|message| infer_constant(message).of);
            let message = message.as_ref().and_then(Type::as_str);
            let diagnostic =
                failed_validation::unmet(condition.value_span(), &block.name(), message);
            self.fail(Certainty::Evaluated, diagnostic);
        }
    }
}
