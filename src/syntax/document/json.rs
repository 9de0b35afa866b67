//! Bodies in JSON: objects, or arrays of objects, whose properties are attributes and blocks.

use super::{Attribute, Block, BodyRef, Item, ValueRef};
use crate::span::Name;
use crate::syntax::json::{JsonString, Kind, Property, Value};

/// Name of properties in a body or next to labels that are comments.
const COMMENT: &str = "//";

/// Returns the properties of an object, or of all objects in an array.
pub(crate) fn properties(value: &Value) -> impl Iterator<Item = &Property> {
    let array = value.as_array().unwrap_or_default().iter().filter_map(Value::as_object).flatten();
    value.as_object().unwrap_or_default().iter().chain(array)
}

/// Returns the properties that are not comments.
pub(crate) fn items<'t>(text: &'t str, value: &'t Value) -> impl Iterator<Item = &'t Property> {
    properties(value).filter(|property| property.name.value(text) != COMMENT)
}

/// Checks whether `value` is an object that contains nothing but comments.
pub(crate) fn is_empty(text: &str, value: &Value) -> bool {
    value.as_object().is_some() && items(text, value).next().is_none()
}

/// Checks whether `value` can contain bodies: it is an object or an array of objects.
pub fn is_bodies(value: &Value) -> bool {
    match &value.kind {
        Kind::Object(_) => true,
        Kind::Array(elements) => elements.iter().all(|e| e.as_object().is_some()),
        _ => false,
    }
}

/// Returns the item of a property without a schema: a block without labels, if it can be one.
pub(super) fn plain_item<'t>(text: &'t str, property: &'t Property) -> Item<'t> {
    let name = Name { text: property.name.value(text), span: property.name.span };
    let span = property.span();
    if is_block(&property.value) {
        let body = BodyRef::Json(&property.value);
        Item::Block(Block { header: name.span, block_type: name, labels: Vec::new(), span, body })
    } else {
        Item::Attribute(Attribute { name, span, value: ValueRef::Json(&property.value) })
    }
}

/// Checks whether `value` contains at least one body.
pub(super) fn is_block(value: &Value) -> bool {
    is_bodies(value) && !value.as_array().is_some_and(<[Value]>::is_empty)
}

/// A string in a JSON value.
pub(crate) enum StringIn<'t> {
    Key(&'t JsonString),
    Value(&'t JsonString),
}

/// Returns all strings in `value` at any depth, in order, except for comments.
pub(crate) fn strings<'t>(text: &'t str, value: &'t Value) -> impl Iterator<Item = StringIn<'t>> {
    let mut left = vec![(None, value)];
    std::iter::from_fn(move || {
        loop {
            let (key, value) = left.pop()?;
            if let Some(key) = key {
                left.push((None, value));
                return Some(StringIn::Key(key));
            }

            match &value.kind {
                Kind::String(string) => return Some(StringIn::Value(string)),
                Kind::Array(elements) => {
                    left.extend(elements.iter().rev().map(|element| (None, element)));
                }
                Kind::Object(all) => {
                    let kept =
                        all.iter().rev().filter(|property| property.name.value(text) != COMMENT);
                    left.extend(kept.map(|property| (Some(&property.name), &property.value)));
                }
                Kind::Number | Kind::Bool(_) | Kind::Null => {}
            }
        }
    })
}

/// Returns the [`strings`] that are not keys.
pub(crate) fn string_values<'t>(
    text: &'t str,
    value: &'t Value,
) -> impl Iterator<Item = &'t JsonString> {
    strings(text, value).filter_map(|string| match string {
        StringIn::Value(string) => Some(string),
        StringIn::Key(_) => None,
    })
}
