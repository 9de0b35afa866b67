//! Finds the attributes of object literals that the type of a variable drops.
//!
//! ```hcl
//! # With `type = object({ size = number })`, the module never sees `zone`.
//! disk = { size = 20, zone = "a" }
//! ```

use crate::diagnostic::Diagnostic;
use crate::messages::dropped_attribute;
use crate::semantic::types::{ObjectField, Type, TypeShape};
use crate::suggest::similar_name;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{key_name, unwrapped};
use hcl_edit::expr::{Expression, Object};
use std::cell::LazyCell;

/// Returns the diagnostics for an `attribute` whose value goes to a `variable` with a type `constraint`.
pub(crate) fn find_dropped_attributes(
    variable: &str,
    attribute: Node<'_>,
    constraint: &Type,
) -> Vec<Diagnostic> {
    if attribute.is_json() {
        return Vec::new();
    }
    let Some(tree) = attribute.tree() else { return Vec::new() };

    let mut search = DroppedAttributeSearch { variable, tree: &tree, diagnostics: Vec::new() };
    search.check(tree.expression(), constraint);
    search.diagnostics
}

/// The search in an expression that is assigned to a variable.
struct DroppedAttributeSearch<'a> {
    variable: &'a str,
    tree: &'a ValueTree<'a>,
    diagnostics: Vec<Diagnostic>,
}

impl DroppedAttributeSearch<'_> {
    /// Checks the object literals in `value` against the matching parts of `constraint`.
    fn check(&mut self, value: &Expression, constraint: &Type) {
        match (unwrapped(value), constraint.shape()) {
            (Expression::Object(object), TypeShape::Object(fields)) => {
                self.check_object(object, fields);
            }
            (Expression::Object(object), TypeShape::Collection(kind, elements))
                if kind.is_keyed() =>
            {
                for (_, element) in object {
                    self.check(element.expr(), &elements.element_type);
                }
            }
            (Expression::Array(items), TypeShape::Collection(kind, elements))
                if !kind.is_keyed() =>
            {
                for item in items {
                    self.check(item, &elements.element_type);
                }
            }
            _ => {}
        }
    }

    /// Reports the keys of an object literal that are not among the `fields` of its type, which are sorted by name.
    fn check_object(&mut self, object: &Object, fields: &[ObjectField]) {
        let is_unset = |field: &&ObjectField| {
            object.iter().all(|(key, _)| key_name(key) != Some(&*field.name))
        };
        let unset_fields = LazyCell::new(|| fields.iter().filter(is_unset).collect::<Vec<_>>());

        for (key, value) in object {
            let Some(name) = key_name(key) else { continue };
            if let Ok(index) = fields.binary_search_by(|field| (*field.name).cmp(name)) {
                self.check(value.expr(), &fields[index].value);
                continue;
            }

            // `wrong-type` reports a missing required attribute, and this key may be meant for it.
            if unset_fields.iter().any(|field| field.default.is_none()) {
                continue;
            }

            // `unknown-attribute` reports a misspelled optional attribute.
            let unset_names: Vec<&str> = unset_fields.iter().map(|field| &*field.name).collect();
            if similar_name(name, &unset_names).is_some() {
                continue;
            }

            let span = self.tree.span_of(key);
            let diagnostic = dropped_attribute::dropped(span, self.variable, name, &unset_names);
            self.diagnostics.push(diagnostic);
        }
    }
}
