//! Finds the attributes of object literals that the type of a variable drops.

use crate::diagnostic::Diagnostic;
use crate::messages::dropped_attribute;
use crate::suggest::similar_name;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{key_name, unwrapped};
use crate::types::{Field, Shape, Type};
use hcl_edit::expr::{Expression, Object};
use std::cell::LazyCell;

/// Returns the diagnostics for an `attribute` whose value goes to a `variable` with a type `constraint`.
pub(crate) fn dropped_attributes(
    variable: &str,
    attribute: Node<'_>,
    constraint: &Type,
) -> Vec<Diagnostic> {
    let Some(tree) = attribute.tree().filter(|_| !attribute.is_json()) else { return Vec::new() };

    let mut assignment = Assignment { variable, tree: &tree, found: Vec::new() };
    assignment.check(tree.expression(), constraint);
    assignment.found
}

/// An expression that is assigned to a variable.
struct Assignment<'a> {
    variable: &'a str,
    tree: &'a ValueTree<'a>,
    found: Vec<Diagnostic>,
}

impl Assignment<'_> {
    /// Checks the object literals in `value` against the matching parts of `constraint`.
    fn check(&mut self, value: &Expression, constraint: &Type) {
        match (unwrapped(value), constraint.shape()) {
            (Expression::Object(object), Shape::Object(fields)) => {
                self.check_object(object, fields);
            }
            (Expression::Object(object), Shape::Collection(kind, elements)) if kind.is_keyed() => {
                for (_, element) in object {
                    self.check(element.expr(), &elements.of);
                }
            }
            (Expression::Array(items), Shape::Collection(kind, elements)) if !kind.is_keyed() => {
                for item in items {
                    self.check(item, &elements.of);
                }
            }
            _ => {}
        }
    }

    fn check_object(&mut self, object: &Object, fields: &[Field]) {
        let is_unset =
            |field: &&Field| object.iter().all(|(key, _)| key_name(key) != Some(&*field.name));
        let unset = LazyCell::new(|| fields.iter().filter(is_unset).collect::<Vec<_>>());

        for (key, value) in object {
            let Some(name) = key_name(key) else { continue };
            if let Ok(index) = fields.binary_search_by(|field| (*field.name).cmp(name)) {
                self.check(value.expr(), &fields[index].of);
                continue;
            }

            // `wrong-type` reports a missing attribute, and `unknown-attribute` a misspelled optional one.
            let names: Vec<&str> = unset.iter().map(|field| &*field.name).collect();
            let lacks_required = unset.iter().any(|field| field.default.is_none());
            if !lacks_required && similar_name(name, &names).is_none() {
                self.found.push(dropped_attribute::dropped(
                    self.tree.span_of(key),
                    self.variable,
                    name,
                    &names,
                ));
            }
        }
    }
}
