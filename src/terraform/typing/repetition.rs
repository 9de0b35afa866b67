//! Checks repeated blocks: the values of `count` and `for_each`, the types of their iterators, and the
//! instance keys in references such as `aws_instance.web[0]`.

use super::checker::{Checker, find};
use super::context::Evaluation;
use super::resources::{as_created, open_object};
use crate::diagnostic::Diagnostic;
use crate::eval::Number;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::{exposed_value, invalid_repetition, late_repetition, missing_instance};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::parse::unwrapped;
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Declaration, Repetition};
use crate::types::{
    Access, Certainty, Collection, Field, Marks, Problem, Reference, Scope, Shape, Type, convert,
};
use hcl_edit::expr::Expression;

/// Returns the object with the `key` and the `value` of an element of `collection`.
fn iterator_type(key: Type, collection: &Type) -> Type {
    let value = collection.element().marked(Marks::DEFERRED);
    Type::object([Field::new("key", key), Field::new("value", value)])
        .marked(collection.marks() & Marks::ORIGIN)
}

/// Returns whether the value of `count` or `for_each` is 0 or empty, or depends on a test such as
/// `can(…)`. Failures in the block can then be intended.
fn is_guard(value: &Type) -> bool {
    value.marks().has(Marks::GUARD)
        || value.length() == Some(0)
        || value.as_number().is_some_and(Number::is_zero)
}

/// Returns whether the value of an attribute is a call of `try`.
fn is_try(attribute: Node<'_>) -> bool {
    let Some(tree) = attribute.tree() else { return false };
    unwrapped(tree.expression()).as_func_call().is_some_and(|call| call.name.name.as_str() == "try")
}

/// Returns whether a fix can wrap a value, as in `toset(…)`. It cannot in JSON, or around a heredoc.
fn can_be_wrapped(attribute: Node<'_>) -> bool {
    !attribute.is_json() && !has_token(attribute, TokenKind::OpenHeredoc)
}

fn has_token(attribute: Node<'_>, kind: TokenKind) -> bool {
    matches!(attribute.value(), Some(ValueRef::Native(tokens)) if tokens.iter().any(|token| token.kind == kind))
}

impl<'m> Checker<'m> {
    /// Checks `count` and `for_each` among the items of a block. Updates the context for the remaining items:
    /// it defines `count.index` and `each`, and limits when they are evaluated.
    pub(super) fn check_repetition(&mut self, items: &[Node<'m>]) {
        let count = find(items, "count").map(|count| self.check_count(count));
        let collection = find(items, "for_each").map(|for_each| self.check_for_each(for_each));

        for value in count.iter().chain(&collection) {
            if value.is_present()
                && let Some(owner) = self.context.owner
            {
                self.with_known_instances.insert(owner.id);
            }
            // The block may have no instances, and then a plan does not evaluate its body.
            let evaluation =
                if is_guard(value) { Evaluation::Tested } else { Evaluation::Validated };
            self.context.limit(evaluation);
        }

        self.context.index = count.map(|_| Type::NUMBER);
        self.context.each =
            collection.map(|collection| iterator_type(Type::STRING.not_null(), &collection));
    }

    /// Checks a `count`, and returns it as a number. It is unknown if it is invalid.
    pub(super) fn check_count(&mut self, attribute: Node<'m>) -> Type {
        let value = self.infer(attribute);
        let span = attribute.value_span();
        let is_invalid =
            |count: &Type| count.as_number().is_some_and(|number| number.as_index().is_none());

        let diagnostic = match convert(&value, &Type::NUMBER) {
            _ if value.is_null() => invalid_repetition::count(span, &value.instead_of("a number")),
            Err(_) if matches!(value.shape(), Shape::Bool(_)) => {
                // The fix appends `? 1 : 0`, which would only apply to a part of a conditional.
                let can_fix =
                    can_be_wrapped(attribute) && !has_token(attribute, TokenKind::Question);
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

    /// Checks that a `for_each` is a map or a set of strings, and returns its value. It is unknown if it
    /// is invalid.
    pub(super) fn check_for_each(&mut self, attribute: Node<'m>) -> Type {
        let value = self.infer(attribute);
        let span = attribute.value_span();
        let is_set = value.kind() == Some(Collection::Set);
        let has_strings = || matches!(value.element().shape(), Shape::String(_) | Shape::Unknown);
        // The elements of a set are its keys, so they have to be known in the plan too.
        let key_marks = if is_set { value.all_marks() } else { value.marks() };

        let mut certainty = Certainty::Always;
        let diagnostic = if value.is_null() {
            invalid_repetition::for_each(span, "`null`", false)
        } else if value.is_primitive() || (value.is_sequence() && !is_set) {
            let can_convert = value.is_sequence() && has_strings() && can_be_wrapped(attribute);
            invalid_repetition::for_each(span, value.noun(), can_convert)
        } else if is_set && !has_strings() && value.length() != Some(0) {
            // An empty set is valid whatever its type is, and a set that is not known may be empty.
            certainty = if value.is_present() { Certainty::Always } else { Certainty::Possible };
            let found = format!("a set with {}", value.element().noun());
            invalid_repetition::for_each(span, &found, false)
        } else if is_set && value.parts().any(Type::is_null) {
            invalid_repetition::for_each(span, "a set with `null`", false)
        } else if value.marks().has(Marks::SENSITIVE) {
            if !self.is_planning() {
                certainty = Certainty::of(&value);
            }
            exposed_value::sensitive_keys(span)
        } else if value.marks().has(Marks::EPHEMERAL) {
            exposed_value::ephemeral(span, "`for_each`")
        } else if key_marks.has(Marks::LATE) {
            late_repetition::keys(span)
        } else {
            return value;
        };

        self.fail(certainty.min(self.bindings.certainty(&value)), diagnostic);
        Type::UNKNOWN
    }

    /// Checks a `for_each` that accepts any collection, and returns its value.
    pub(super) fn check_collection(&mut self, for_each: Node<'m>) -> Type {
        let value = self.infer(for_each);
        if value.is_null() || value.is_primitive() {
            let reason = value.instead_of("a collection");
            let diagnostic = invalid_repetition::iteration(for_each.value_span(), &reason);
            self.fail(Certainty::of(&value), diagnostic);
        }
        value
    }

    /// Checks the `for_each` of a `dynamic` or `import` block, and returns the type of its iterator.
    /// Records in the context when the content of the block is evaluated.
    pub(super) fn check_iteration(&mut self, for_each: Node<'m>) -> Type {
        let value = self.check_collection(for_each);

        let evaluation = if is_guard(&value) {
            // `for_each = try(var.rules, [])` only hides failures in its arguments. Unless it is known to
            // be empty, failures in the content of the block are still reported.
            if value.length() != Some(0) && is_try(for_each) {
                Evaluation::Sometimes
            } else {
                Evaluation::Guarded
            }
        } else if value.is_present() && Certainty::of(&value) == Certainty::Always {
            Evaluation::Validated
        } else {
            Evaluation::Sometimes
        };
        self.context.limit(evaluation);

        iterator_type(value.key().marked(Marks::DEFERRED), &value)
    }

    /// Returns the type of one instance of a call.
    pub(super) fn call_instance(&self, call: &Declaration) -> Type {
        match self.graph.called(call.id) {
            Some(called) => called.instance(),
            None => open_object(),
        }
    }

    /// Returns the value of a resource or a module call whose address ends after `address_steps` steps of
    /// a reference.
    pub(super) fn resolve_block(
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
            let instance =
                self.resolve_resource_instance(declaration, reference, address_steps, problems);
            as_created(instance, declaration, reference)
        };

        // `declaration_values` only has the instances of a resource or a call in a scenario.
        if let Some(planned) = &self.declaration_values[declaration.id]
            && let Some(diagnostic) =
                index_beyond_count(declaration, planned, reference, address_steps)
        {
            problems.push(Problem {
                diagnostic,
                certainty: Certainty::Always,
                is_reported_in_try: false,
            });
            return Type::UNKNOWN;
        }

        if let Some(problem) =
            instance_key_problem(declaration, reference, address_steps, &instance)
        {
            // Terraform checks references to resources before it evaluates anything, so even `try` does
            // not hide the mistake.
            if problem.certainty == Certainty::Always && !is_call {
                return self.report_invalid(problem.diagnostic);
            }
            problems.push(problem);
            return Type::UNKNOWN;
        }

        // A scenario records the whole value of a call, but only the instance keys of a resource.
        match (&self.declaration_values[declaration.id], declaration.repetition) {
            (Some(planned), _) if is_call => planned.clone(),
            (Some(keys), _) => with_instances(keys, &instance),
            (None, Some(repetition)) => any_instances(repetition, instance),
            (None, None) => instance,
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
    let instances = match keys.fields() {
        Some(fields) => Type::object(fields.iter().map(|field| field.with(instance.clone()))),
        None => Type::tuple(keys.parts().map(|_| instance.clone())),
    };
    instances.marked(keys.marks())
}

/// Returns the diagnostic for an index that no instance has, such as `aws_instance.web[2]` with
/// `count = 2`.
fn index_beyond_count(
    declaration: &Declaration,
    instances: &Type,
    reference: &Reference<'_>,
    address_steps: usize,
) -> Option<Diagnostic> {
    let index = match reference.steps.get(address_steps)?.access {
        Access::Index(Expression::Number(index)) => index.as_u64()?,
        Access::LegacyIndex(index) => index,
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
/// or that has one although it is not.
fn instance_key_problem(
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
        Some(Problem { diagnostic, certainty, is_reported_in_try: false })
    };

    let Some(repetition) = declaration.repetition else {
        let certainty = certainty_of_instance_key(access, is_call)?;
        return failure(certainty, invalid_reference::unexpected_key(span(), address));
    };

    let missing = || invalid_reference::missing_key(span(), address, repetition.argument());
    let selects_attribute = rest.len() == 2 && reference.name(address_steps + 1).is_some();
    match access {
        Access::Attribute(_) if !is_call || repetition == Repetition::Count => {
            failure(Certainty::Always, missing())
        }
        // On a call with `for_each`, the `id` in `module.db.id` can also be the key of an instance. It is
        // only suspicious if the module has an output with this name.
        Access::Attribute(name) if rest.len() == 1 && instance.field(name).is_some() => {
            failure(Certainty::Possible, missing())
        }
        // A splat such as `aws_instance.web[*].id` does not iterate over a map.
        Access::Splat | Access::LegacySplat
            if repetition == Repetition::ForEach && selects_attribute =>
        {
            let diagnostic =
                invalid_reference::splat_of_map(span(), reference.span_to(address_steps));
            failure(Certainty::Possible, diagnostic)
        }
        _ => None,
    }
}

/// Returns how certain it is that the step after an address is an instance key, such as `[0]` or
/// `[count.index]`. Returns `None` if the step may select an attribute or an output.
fn certainty_of_instance_key(access: Access<'_>, is_call: bool) -> Option<Certainty> {
    // On a call, a string or `each.key` can be the name of an output: `module.db["id"]`.
    match access {
        Access::LegacyIndex(_) | Access::Index(Expression::Number(_)) => Some(Certainty::Always),
        Access::Index(Expression::String(_)) if !is_call => Some(Certainty::Always),
        Access::Index(Expression::Traversal(key)) => match key.expr.as_variable()?.as_str() {
            "count" => Some(Certainty::Possible),
            "each" if !is_call => Some(Certainty::Possible),
            _ => None,
        },
        _ => None,
    }
}
