//! `count`, `for_each` and `dynamic` blocks: their values, their iterators, and instance keys.

use super::checker::{Checker, find};
use super::context::Evaluation;
use super::resources::open_object;
use crate::diagnostic::Diagnostic;
use crate::eval::Number;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::{exposed_value, invalid_repetition};
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::{Declaration, Repetition};
use crate::types::{
    Access, Certainty, Collection, Field, Marks, Problem, Reference, Shape, Type, convert,
};
use hcl_edit::expr::Expression;

/// Returns the object with the `key` and the `value` of an element of `collection`.
fn iterator(key: Type, collection: &Type) -> Type {
    let value = collection.element().marked(Marks::DEFERRED);
    Type::object([Field::new("key", key), Field::new("value", value)])
}

/// Checks whether a block that is repeated for `value` is left out, or only used after a test.
fn is_guard(value: &Type) -> bool {
    value.marks().has(Marks::GUARD)
        || value.length() == Some(0)
        || value.as_number().is_some_and(Number::is_zero)
}

fn is_try(attribute: Node<'_>) -> bool {
    let is_call = |tree: ValueTree<'_>| {
        tree.expression().as_func_call().is_some_and(|call| call.name.name.as_str() == "try")
    };
    attribute.tree().is_some_and(is_call)
}

/// Checks whether native syntax can be added around a value.
fn is_editable(attribute: Node<'_>) -> bool {
    !attribute.is_json() && !attribute.word().contains("<<")
}

impl<'m> Checker<'m> {
    /// Checks `count` and `for_each` among the items of a block, and defines `count` and `each` for the
    /// others.
    pub(super) fn check_repetition(&mut self, items: &[Node<'m>]) {
        let count = find(items, "count").map(|count| self.check_count(count));
        let collection = find(items, "for_each").map(|for_each| self.check_for_each(for_each));
        for value in count.iter().chain(&collection) {
            self.context.limit(if is_guard(value) {
                Evaluation::Tested
            } else {
                Evaluation::Validated
            });
        }
        self.context.has_count = count.is_some();
        self.context.each = collection.map(|collection| iterator(Type::STRING, &collection));
    }

    fn check_count(&mut self, attribute: Node<'m>) -> Type {
        let value = self.infer(attribute);
        let span = attribute.value_span();
        let is_invalid =
            |count: &Type| count.as_number().is_some_and(|number| number.as_index().is_none());
        let diagnostic = match convert(&value, &Type::NUMBER) {
            _ if value.is_null() => invalid_repetition::count(span, &value.instead_of("a number")),
            Err(_) if matches!(value.shape(), Shape::Bool(_)) => {
                let can_fix = is_editable(attribute) && !attribute.word().contains('?');
                invalid_repetition::boolean_count(span, can_fix)
            }
            Err(mismatches) => invalid_repetition::count(span, &mismatches[0].reason),
            Ok(count) if is_invalid(&count) => {
                invalid_repetition::count(span, "expected a whole number of at least 0")
            }
            Ok(_) if value.marks().has(Marks::EPHEMERAL) => {
                exposed_value::ephemeral(span, "`count`")
            }
            Ok(count) => return count,
        };
        self.fail(self.bindings.certainty(&value), diagnostic);
        Type::UNKNOWN
    }

    fn check_for_each(&mut self, attribute: Node<'m>) -> Type {
        let value = self.infer(attribute);
        let span = attribute.value_span();
        let is_set = value.kind() == Some(Collection::Set);
        let has_strings = || matches!(value.element().shape(), Shape::String(_) | Shape::Unknown);
        let mut certainty = Certainty::Always;
        let diagnostic = if value.is_null() {
            invalid_repetition::for_each(span, "`null`", false)
        } else if value.is_primitive() || (value.is_sequence() && !is_set) {
            let can_convert = value.is_sequence() && has_strings() && is_editable(attribute);
            invalid_repetition::for_each(span, value.noun(), can_convert)
        } else if is_set && !has_strings() && value.length() != Some(0) {
            // An empty set is valid, whatever its type is.
            certainty = if value.is_present() { Certainty::Always } else { Certainty::Possible };
            invalid_repetition::for_each(
                span,
                &format!("a set with {}", value.element().noun()),
                false,
            )
        } else if is_set && value.parts().any(Type::is_null) {
            invalid_repetition::for_each(span, "a set with `null`", false)
        } else if value.marks().has(Marks::SENSITIVE) {
            certainty = Certainty::of(&value);
            exposed_value::sensitive_keys(span)
        } else if value.marks().has(Marks::EPHEMERAL) {
            exposed_value::ephemeral(span, "`for_each`")
        } else {
            return value;
        };
        self.fail(certainty.min(self.bindings.certainty(&value)), diagnostic);
        Type::UNKNOWN
    }

    /// Checks a `for_each` that accepts any collection, and returns the type of its iterator.
    pub(super) fn check_iteration(&mut self, for_each: Node<'m>) -> Type {
        let value = self.infer(for_each);
        if value.is_null() || value.is_primitive() {
            let reason = value.instead_of("a collection");
            self.fail(
                Certainty::of(&value),
                invalid_repetition::iteration(for_each.value_span(), &reason),
            );
        }
        self.context.limit(match Certainty::of(&value) {
            // `try` only hides failures in its arguments, not those in the content.
            _ if is_guard(&value) && value.length() != Some(0) && is_try(for_each) => {
                Evaluation::Sometimes
            }
            _ if is_guard(&value) => Evaluation::Guarded,
            Certainty::Always if value.is_present() => Evaluation::Validated,
            _ => Evaluation::Sometimes,
        });
        iterator(value.key().marked(Marks::DEFERRED), &value)
    }

    /// Returns the value of a resource or a module call whose address ends after `address_steps` steps of
    /// a reference.
    pub(super) fn instances(
        &mut self,
        declaration: &Declaration,
        reference: &Reference<'_>,
        address_steps: usize,
        problems: &mut Vec<Problem>,
    ) -> Type {
        let is_call = declaration.call().is_some();
        let instance = if is_call {
            self.graph.called(declaration.id).map_or_else(open_object, |called| called.instance())
        } else {
            self.resource_type(declaration, reference, address_steps, problems)
        };
        match (wrong_key(declaration, reference, address_steps, &instance), declaration.repetition)
        {
            // References to resources are checked before anything is evaluated.
            (Some(problem), _) if problem.certainty == Certainty::Always && !is_call => {
                self.invalid(problem.diagnostic)
            }
            (Some(problem), _) => {
                problems.push(problem);
                Type::UNKNOWN
            }
            (None, None) => instance,
            (None, Some(Repetition::Count)) => Type::collection(Collection::Sequence, instance),
            (None, Some(Repetition::ForEach)) => Type::collection(Collection::Mapping, instance),
        }
    }
}

/// Checks that the step after the address of a declaration is the key of an instance if it has several,
/// and only then.
fn wrong_key(
    declaration: &Declaration,
    reference: &Reference<'_>,
    address_steps: usize,
    instance: &Type,
) -> Option<Problem> {
    let is_call = declaration.call().is_some();
    let address = &declaration.symbol.address;
    let rest = &reference.steps[address_steps..];
    let access = rest.first()?.access;
    let span = || reference.span_to(address_steps + 1);
    let failure = |certainty, diagnostic: Diagnostic| {
        Some(Problem { diagnostic, certainty, is_static: false })
    };
    let Some(repetition) = declaration.repetition else {
        let certainty = match access {
            Access::LegacyIndex(_) | Access::Index(Expression::Number(_)) => Certainty::Always,
            Access::Index(Expression::String(_)) if !is_call => Certainty::Always,
            Access::Index(Expression::Traversal(key)) => match key.expr.as_variable()?.as_str() {
                "count" => Certainty::Possible,
                "each" if !is_call => Certainty::Possible,
                _ => return None,
            },
            _ => return None,
        };
        return failure(certainty, invalid_reference::unexpected_key(span(), address));
    };
    let missing = || invalid_reference::missing_key(span(), address, repetition.argument());
    let selects_attribute = rest.len() == 2 && reference.name(address_steps + 1).is_some();
    match access {
        Access::Attribute(_) if !is_call || repetition == Repetition::Count => {
            failure(Certainty::Always, missing())
        }
        // The name can also be the key of an instance.
        Access::Attribute(name) if rest.len() == 1 && instance.field(name).is_some() => {
            failure(Certainty::Possible, missing())
        }
        Access::Splat | Access::LegacySplat
            if repetition == Repetition::ForEach && selects_attribute =>
        {
            failure(
                Certainty::Possible,
                invalid_reference::splat_of_map(span(), reference.span_to(address_steps)),
            )
        }
        _ => None,
    }
}
