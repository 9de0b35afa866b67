//! Bodies in JSON: objects, or arrays of objects, whose properties are attributes and blocks.

use crate::span::Name;
use crate::syntax::json::{JsonString, Kind, Property, Value};
use std::iter;

/// Name of properties in a body or next to labels that are comments.
const COMMENT: &str = "//";

/// Returns the properties of an object, or of all objects in an array.
pub(crate) fn properties(value: &Value) -> impl Iterator<Item = &Property> {
    let of_object = value.as_object().unwrap_or_default();
    let elements = value.as_array().unwrap_or_default();
    of_object.iter().chain(elements.iter().filter_map(Value::as_object).flatten())
}

/// Returns the properties that are not comments.
pub(crate) fn items<'t>(text: &'t str, value: &'t Value) -> impl Iterator<Item = &'t Property> {
    properties(value).filter(|property| !is_comment(text, property))
}

fn is_comment(text: &str, property: &Property) -> bool {
    property.name.value(text) == COMMENT
}

/// Checks whether `value` is an object that contains nothing but comments.
pub(crate) fn is_empty(text: &str, value: &Value) -> bool {
    value.as_object().is_some() && items(text, value).next().is_none()
}

/// Checks whether `value` can contain bodies: it is an object or an array of objects.
pub(crate) fn is_bodies(value: &Value) -> bool {
    match &value.kind {
        Kind::Object(_) => true,
        Kind::Array(elements) => elements.iter().all(|element| element.as_object().is_some()),
        _ => false,
    }
}

/// Returns the name of a property. Its span includes the quotes.
pub(crate) fn property_name<'t>(text: &'t str, property: &Property) -> Name<'t> {
    Name { text: property.name.value(text), span: property.name.span }
}

/// A string in a JSON value.
pub(crate) enum NestedString<'t> {
    Key(&'t JsonString),
    Value(&'t JsonString),
}

/// Returns all strings in `value` at any depth, in order, except for comments.
pub(crate) fn strings<'t>(
    text: &'t str,
    value: &'t Value,
) -> impl Iterator<Item = NestedString<'t>> {
    // The parts that are still to be visited, with the next part at the end.
    let mut pending = vec![PendingPart::Value(value)];

    iter::from_fn(move || {
        loop {
            let value = match pending.pop()? {
                PendingPart::Value(value) => value,
                PendingPart::Property(property) => {
                    pending.push(PendingPart::Value(&property.value));
                    return Some(NestedString::Key(&property.name));
                }
            };

            match &value.kind {
                Kind::String(string) => return Some(NestedString::Value(string)),
                Kind::Array(elements) => {
                    pending.extend(elements.iter().rev().map(PendingPart::Value));
                }
                Kind::Object(properties) => {
                    let items = properties.iter().filter(|property| !is_comment(text, property));
                    pending.extend(items.rev().map(PendingPart::Property));
                }
                Kind::Number | Kind::Bool(_) | Kind::Null => {}
            }
        }
    })
}

/// A part of a value whose [`strings`] have not been returned yet.
enum PendingPart<'t> {
    Property(&'t Property),
    Value(&'t Value),
}

/// Returns the [`strings`] that are not keys.
pub(crate) fn string_values<'t>(
    text: &'t str,
    value: &'t Value,
) -> impl Iterator<Item = &'t JsonString> {
    strings(text, value).filter_map(|string| match string {
        NestedString::Value(string) => Some(string),
        NestedString::Key(_) => None,
    })
}
