//! `count`, `for_each` and `dynamic` blocks: their values, their iterators, and instance keys.

use super::checker::{Checker, Evaluation};
use super::entry::Entry;
use crate::messages::invalid_reference::terraform as reference_message;
use crate::messages::{exposed_value, invalid_repetition as message};
use crate::terraform::SymbolKind as Kind;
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
        || value.as_number().is_some_and(crate::eval::Number::is_zero)
}

impl Checker<'_> {
    /// Checks `count` and `for_each` in a body, and defines `count` and `each` for the rest of it.
    pub(super) fn repetition(&mut self, body: &[Entry]) {
        let [count, for_each] = ["count", "for_each"].map(|name| self.entries.find(body, name));
        let number = count.map(|entry| self.count(entry));
        let collection = for_each.map(|entry| self.for_each(entry));
        for value in number.iter().chain(&collection) {
            self.context.limit(if is_guard(value) {
                Evaluation::Tested
            } else {
                Evaluation::Validated
            });
        }
        self.context.has_count = count.is_some();
        self.context.each = collection.map(|collection| iterator(Type::STRING, &collection));
    }

    fn count(&mut self, entry: Entry) -> Type {
        let (value, span) = (self.value(entry), self.entries.span(entry));
        let is_invalid = |count: &Type| count.as_number().is_some_and(|it| it.as_index().is_none());
        let diagnostic = match convert(&value, &Type::NUMBER) {
            _ if value.is_null() => message::count(span, &value.instead_of("a number")),
            Err(_) if matches!(value.shape(), Shape::Bool(_)) => message::boolean_count(
                span,
                self.is_editable(entry) && !self.entries.word(entry).contains('?'),
            ),
            Err(mismatches) => message::count(span, &mismatches[0].reason),
            Ok(count) if is_invalid(&count) => {
                message::count(span, "expected a whole number of at least 0")
            }
            Ok(_) if value.marks().has(Marks::EPHEMERAL) => {
                exposed_value::ephemeral(span, "`count`")
            }
            Ok(count) => return count,
        };
        self.fail(self.bindings.certainty(&value), diagnostic);
        Type::UNKNOWN
    }

    fn for_each(&mut self, entry: Entry) -> Type {
        let (value, span) = (self.value(entry), self.entries.span(entry));
        let is_set = value.kind() == Some(Collection::Set);
        let has_strings = || matches!(value.element().shape(), Shape::String(_) | Shape::Unknown);
        let mut certainty = Certainty::Always;
        let diagnostic = if value.is_null() {
            message::for_each(span, "`null`", false)
        } else if value.is_primitive() || (value.is_sequence() && !is_set) {
            let can_convert = value.is_sequence() && has_strings() && self.is_editable(entry);
            message::for_each(span, value.noun(), can_convert)
        } else if is_set && !has_strings() && value.length() != Some(0) {
            // An empty set is valid, whatever its type is.
            certainty = if value.is_present() { Certainty::Always } else { Certainty::Possible };
            message::for_each(span, &format!("a set with {}", value.element().noun()), false)
        } else if is_set && value.parts().any(Type::is_null) {
            message::for_each(span, "a set with `null`", false)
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

    /// Checks whether native syntax can be added around a value.
    fn is_editable(&self, entry: Entry) -> bool {
        self.entries.document(entry.file).is_some_and(|document| !document.is_json())
            && !self.entries.word(entry).contains("<<")
    }

    /// Checks a `for_each` that accepts any collection, and returns the type of its iterator.
    pub(super) fn iteration(&mut self, for_each: Entry) -> Type {
        let value = self.value(for_each);
        if value.is_null() || value.is_primitive() {
            let reason = value.instead_of("a collection");
            self.fail(
                Certainty::of(&value),
                message::iteration(self.entries.span(for_each), &reason),
            );
        }
        self.context.limit(match Certainty::of(&value) {
            _ if is_guard(&value) => Evaluation::Guarded,
            Certainty::Always if value.is_present() => Evaluation::Validated,
            _ => Evaluation::Sometimes,
        });
        iterator(value.key().marked(Marks::DEFERRED), &value)
    }

    /// Returns the value of a resource or a module call whose address ends after `used` steps of a
    /// reference, and checks that the next step has an instance key if it needs one.
    pub(super) fn instances(
        &mut self,
        id: usize,
        (reference, used): (&Reference<'_>, usize),
        problems: &mut Vec<Problem>,
    ) -> Type {
        let (entries, declaration) = (self.entries, &self.declarations.all[id]);
        let is_call = declaration.kind == Kind::Module;
        let argument = self.repeated_by(id);
        let instance = if is_call {
            self.call_type(id)
        } else {
            self.resource_type(id, (reference, used), problems)
        };
        let span = reference.span_to(used + 1);
        let missing = |argument| {
            reference_message::missing_key(span, &declaration.address(entries), argument)
        };
        let unexpected = || reference_message::unexpected_key(span, &declaration.address(entries));
        let rest = &reference.steps[used..];
        let (certainty, diagnostic) = match (argument, rest.first().map(|step| step.access)) {
            (Some(argument), Some(Access::Attribute(_))) if !is_call || argument == "count" => {
                (Certainty::Always, missing(argument))
            }
            // The name can also be the key of an instance.
            (Some(argument), Some(Access::Attribute(name)))
                if rest.len() == 1 && instance.field(name).is_some() =>
            {
                (Certainty::Possible, missing(argument))
            }
            (Some("for_each"), Some(Access::Splat | Access::LegacySplat))
                if rest.len() == 2 && reference.name(used + 1).is_some() =>
            {
                (
                    Certainty::Possible,
                    reference_message::splat_of_map(span, reference.span_to(used)),
                )
            }
            (None, Some(Access::LegacyIndex(_) | Access::Index(Expression::Number(_)))) => {
                (Certainty::Always, unexpected())
            }
            (None, Some(Access::Index(Expression::String(_)))) if !is_call => {
                (Certainty::Always, unexpected())
            }
            (None, Some(Access::Index(Expression::Traversal(key))))
                if key.expr.as_variable().is_some_and(|root| {
                    root.as_str() == "count" || (root.as_str() == "each" && !is_call)
                }) =>
            {
                (Certainty::Possible, unexpected())
            }
            (None, _) => return instance,
            (Some("count"), _) => return Type::collection(Collection::Sequence, instance),
            (Some(_), _) => return Type::collection(Collection::Mapping, instance),
        };
        // References to resources are checked before anything is evaluated.
        if certainty == Certainty::Always && !is_call {
            return self.invalid(diagnostic);
        }
        problems.push(Problem { diagnostic, certainty, is_static: false });
        Type::UNKNOWN
    }

    /// Returns the name of the argument that gives a declaration several instances.
    pub(super) fn repeated_by(&self, id: usize) -> Option<&'static str> {
        let body = &self.declarations.all[id].body;
        ["for_each", "count"].into_iter().find(|name| self.entries.find(body, name).is_some())
    }
}
