//! The evaluation of blocks in a scenario: once for each instance, and not at all if those are not known.

use super::MAX_EVALUATIONS;
use crate::messages::failed_validation;
use crate::syntax::document::{Dynamic, Node};
use crate::terraform::typing::checker::{Checker, find};
use crate::terraform::typing::context::{BlockIterator, Context, Section};
use crate::types::{Certainty, Collection, Field, Marks, Type, convert, infer_constant};
use std::sync::Arc;

/// The instances of a resource or a call.
pub(super) enum Instances {
    /// It is not repeated, and exists or not.
    Single(bool),
    Count(usize),
    /// The value of `for_each`.
    ForEach(Type),
}

impl Instances {
    /// Returns the context of each instance that is evaluated.
    pub(super) fn contexts<'m>(&self, block: &Context<'m>) -> Vec<Context<'m>> {
        match self {
            Self::Single(exists) => exists.then(|| block.clone()).into_iter().collect(),
            Self::Count(count) => (0..MAX_EVALUATIONS.min(*count))
                .map(|index| Context { index: Some(Type::count(index)), ..block.clone() })
                .collect(),
            Self::ForEach(collection) => iterators(collection)
                .map(|each| Context { each: Some(each), ..block.clone() })
                .collect(),
        }
    }

    /// Returns a tuple or an object with an element for each instance of a repeated block.
    pub(super) fn keys(&self) -> Option<Type> {
        match self {
            Self::Count(count @ ..=MAX_EVALUATIONS) => {
                Some(Type::tuple(vec![Type::UNKNOWN; *count]))
            }
            Self::ForEach(collection) if collection.length()? <= MAX_EVALUATIONS => {
                let field =
                    |each: Type| Some(Field::new(each.field("key")?.as_str()?, Type::UNKNOWN));
                let fields: Vec<Field> = iterators(collection).map(field).collect::<Option<_>>()?;
                Some(Type::object(fields).marked(collection.all_marks() & Marks::ORIGIN))
            }
            _ => None,
        }
    }
}

/// Returns the objects with the `key` and the `value` of the first elements of a known collection.
fn iterators(collection: &Type) -> impl Iterator<Item = Type> {
    collection.parts().take(MAX_EVALUATIONS).enumerate().map(|(index, value)| {
        let key = match collection.fields() {
            Some(fields) => Type::string(Arc::clone(&fields[index].name)),
            None if collection.kind() == Some(Collection::Set) => value.clone(),
            None => Type::count(index),
        };
        Type::object([Field::new("key", key), Field::new("value", value.clone())])
            .marked(collection.marks() & (Marks::SECRET | Marks::ORIGIN))
    })
}

impl<'m> Checker<'m> {
    /// Evaluates `count`, `for_each` or `enabled` among the items of a block. `are_known` says whether
    /// the instances are known without a scenario.
    pub(super) fn plan_instances(
        &mut self,
        items: &[Node<'m>],
        are_known: bool,
    ) -> Option<Instances> {
        let repetition = find(items, "count").or_else(|| find(items, "for_each"));
        if repetition.is_some_and(|repetition| !are_known && !self.is_in_focus(repetition)) {
            return None;
        }
        if let Some(count) = find(items, "count") {
            return self.check_count(count).as_number()?.as_index().map(Instances::Count);
        }
        if let Some(for_each) = find(items, "for_each") {
            return Some(self.check_for_each(for_each))
                .filter(Type::is_present)
                .map(Instances::ForEach);
        }
        match find(items, "lifecycle").and_then(|lifecycle| lifecycle.attribute("enabled")) {
            Some(enabled) => convert(&self.infer(enabled), &Type::BOOL).ok()?.as_bool(),
            None => Some(true),
        }
        .map(Instances::Single)
    }

    /// Evaluates what a plan evaluates of one instance of a resource.
    pub(super) fn plan_resource(&mut self, items: &[Node<'m>]) {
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

    pub(in crate::terraform::typing) fn plan_dynamic(&mut self, dynamic: &Dynamic<'m>) {
        let Some(for_each) = dynamic.for_each() else { return };
        let collection = self.collection(for_each);
        for of in iterators(&collection).filter(|_| collection.is_present()) {
            self.context.iterators.push(BlockIterator { name: dynamic.iterator.clone(), of });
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
        self.expect(condition, &value, &Type::BOOL);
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
