//! The values with which a [witness](super::witnesses) leaves out an `optional` attribute.

use crate::types::partial::UNKNOWN_TEXT;
use crate::types::{Field, Shape, Type, convert};

fn is_optional(field: &Field) -> bool {
    field.default.as_ref().is_some_and(|default| default.is_null())
}

/// Returns the names of the optional attributes without a default, at any level of a type.
pub(super) fn optional_names(declared: &Type) -> Vec<&str> {
    if let Shape::Collection(_, elements) = declared.shape() {
        return optional_names(&elements.of);
    }
    let mut names = Vec::new();
    for field in declared.fields().unwrap_or_default() {
        names.extend(optional_names(&field.of));
        names.extend(is_optional(field).then_some(&*field.name));
    }
    names
}

/// Returns a value of a type that has one element on each way to the attributes with these `names`. Nothing else is known.
pub(super) fn example(declared: &Type, names: &[&str], is_omitted: bool) -> Type {
    let value = written_example(declared, names, is_omitted);
    convert(&value, &declared.without_defaults()).unwrap_or(value)
}

/// Returns an [`example`] before its conversion, with tuples and objects in place of collections.
fn written_example(declared: &Type, names: &[&str], is_omitted: bool) -> Type {
    let inner = |of| written_example(of, names, is_omitted);
    match declared.shape() {
        _ if !optional_names(declared).iter().any(|name| names.contains(name)) => {
            declared.without_defaults()
        }
        Shape::Collection(kind, elements) if kind.is_keyed() => {
            Type::object([Field::new(UNKNOWN_TEXT, inner(&elements.of))])
        }
        Shape::Collection(_, elements) => Type::tuple([inner(&elements.of)]),
        _ => Type::object(declared.fields().unwrap_or_default().iter().map(|field| {
            field.with(if is_omitted && is_optional(field) && names.contains(&&*field.name) {
                field.of.null()
            } else {
                inner(&field.of)
            })
        })),
    }
}
