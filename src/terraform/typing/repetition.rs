//! `count`, `for_each` and `dynamic` blocks: their values, their iterators, and instance keys.

use super::checker::{Checker, find};
use super::context::Evaluation;
use super::resources::{as_created, open_object};
use crate::diagnostic::Diagnostic;
use crate::eval::Number;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::{exposed_value, invalid_repetition, late_repetition, missing_instance};
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::{Declaration, Repetition};
use crate::types::{
    Access, Certainty, Collection, Field, Marks, Problem, Reference, Scope, Shape, Type, convert,
};
use hcl_edit::expr::Expression;

/// Returns the object with the `key` and the `value` of an element of `collection`.
fn iterator(key: Type, collection: &Type) -> Type {
    let value = collection.element().marked(Marks::DEFERRED);
    Type::object([Field::new("key", key), Field::new("value", value)])
        .marked(collection.marks() & Marks::ORIGIN)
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
            if value.is_present() {
                self.with_known_instances.extend(self.context.owner.map(|owner| owner.id));
            }
            self.context.limit(if is_guard(value) {
                Evaluation::Tested
            } else {
                Evaluation::Validated
            });
        }
        self.context.index = count.map(|_| Type::NUMBER);
        self.context.each = collection.map(|collection| iterator(Type::STRING, &collection));
    }

    pub(super) fn check_count(&mut self, attribute: Node<'m>) -> Type {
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
            Ok(_) if value.marks().has(Marks::LATE) => late_repetition::count(span),
            Ok(count) => return count,
        };
        self.fail(self.bindings.certainty(&value), diagnostic);
        Type::UNKNOWN
    }

    pub(super) fn check_for_each(&mut self, attribute: Node<'m>) -> Type {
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
            if !self.is_planning() {
                certainty = Certainty::of(&value);
            }
            exposed_value::sensitive_keys(span)
        } else if value.marks().has(Marks::EPHEMERAL) {
            exposed_value::ephemeral(span, "`for_each`")
        } else if (if is_set { value.all_marks() } else { value.marks() }).has(Marks::LATE) {
            late_repetition::keys(span)
        } else {
            return value;
        };
        self.fail(certainty.min(self.bindings.certainty(&value)), diagnostic);
        Type::UNKNOWN
    }

    /// Checks a `for_each` that accepts any collection, and returns its value.
    pub(super) fn collection(&mut self, for_each: Node<'m>) -> Type {
        let value = self.infer(for_each);
        if value.is_null() || value.is_primitive() {
            let reason = value.instead_of("a collection");
            self.fail(
                Certainty::of(&value),
                invalid_repetition::iteration(for_each.value_span(), &reason),
            );
        }
        value
    }

    /// Like [`Self::collection`], but returns the type of the iterator.
    pub(super) fn check_iteration(&mut self, for_each: Node<'m>) -> Type {
        let value = self.collection(for_each);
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

    /// Returns the type of one instance of a call.
    pub(super) fn call_instance(&self, call: &Declaration) -> Type {
        self.graph.called(call.id).map_or_else(open_object, |called| called.instance())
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
            self.call_instance(declaration)
        } else {
            let instance = self.resource_type(declaration, reference, address_steps, problems);
            as_created(instance, declaration, reference)
        };
        let planned = self.values[declaration.id].as_ref();
        if let Some(diagnostic) =
            planned.and_then(|all| absent_instance(declaration, all, reference, address_steps))
        {
            problems.push(Problem { diagnostic, certainty: Certainty::Always, is_static: false });
            return Type::UNKNOWN;
        }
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
            (None, repetition) => match (&self.values[declaration.id], repetition) {
                (Some(planned), _) if is_call => planned.clone(),
                (Some(keys), _) => with_instances(keys, &instance),
                (None, None) => instance,
                (None, Some(repetition)) => any_instances(repetition, instance),
            },
        }
    }
}

/// Returns the value of a repeated block whose keys are not known.
pub(super) fn any_instances(repetition: Repetition, instance: Type) -> Type {
    match repetition {
        Repetition::Count => Type::collection(Collection::Sequence, instance),
        Repetition::ForEach => Type::collection(Collection::Mapping, instance),
    }
}

/// Returns the tuple or the object `keys` with `instance` for each of its elements.
pub(super) fn with_instances(keys: &Type, instance: &Type) -> Type {
    match keys.fields() {
        Some(fields) => Type::object(fields.iter().map(|field| field.with(instance.clone()))),
        None => Type::tuple(keys.parts().map(|_| instance.clone())),
    }
    .marked(keys.marks())
}

/// Checks that a number after the address of a declaration is the index of one of `all` its instances.
fn absent_instance(
    declaration: &Declaration,
    all: &Type,
    reference: &Reference<'_>,
    address_steps: usize,
) -> Option<Diagnostic> {
    let index = match reference.steps.get(address_steps)?.access {
        Access::Index(Expression::Number(index)) => index.as_u64()?,
        Access::LegacyIndex(index) => index,
        _ => return None,
    };
    let count = all.items()?.len();
    let span = reference.span_to(address_steps + 1);
    (index >= count as u64)
        .then(|| missing_instance::beyond_count(span, &declaration.symbol.address, index, count))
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
