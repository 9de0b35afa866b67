//! Types in messages.

use super::value::{Collection, Shape, Type};
use std::fmt;

impl Type {
    /// Returns the kind of the value with an article, as in "found a list".
    pub(crate) fn noun(&self) -> &'static str {
        match self.shape() {
            Shape::Unknown if self.is_null() => "`null`",
            Shape::Unknown => "a value",
            Shape::Bool(_) => "a boolean",
            Shape::Number(_) => "a number",
            Shape::String(_) => "a string",
            Shape::Collection(Collection::Set, _) => "a set",
            Shape::Collection(Collection::Map, _) => "a map",
            Shape::Object(_) | Shape::Collection(Collection::Mapping, _) => "an object",
            Shape::Tuple(_) | Shape::Collection(..) => "a list",
        }
    }

    /// Returns "expected `expected`, found …".
    pub(crate) fn instead_of(&self, expected: &str) -> String {
        let found = if self.is_null() { "`null`" } else { self.noun() };
        format!("expected {expected}, found {found}")
    }
}

impl fmt::Display for Type {
    /// Writes the type as a type constraint, without values.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma = |at: usize| if at == 0 { "" } else { ", " };
        match self.shape() {
            Shape::Unknown => f.write_str("any"),
            Shape::Bool(_) => f.write_str("bool"),
            Shape::Number(_) => f.write_str("number"),
            Shape::String(_) => f.write_str("string"),
            Shape::Collection(Collection::Mapping, all) if all.of.is_unknown() => {
                f.write_str("object")
            }
            Shape::Collection(Collection::Set, all) => write!(f, "set({})", all.of),
            Shape::Collection(kind, all) if kind.is_keyed() => write!(f, "map({})", all.of),
            Shape::Collection(_, all) => write!(f, "list({})", all.of),
            Shape::Tuple(items) => {
                f.write_str("tuple([")?;
                for (at, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", comma(at))?;
                }
                f.write_str("])")
            }
            Shape::Object(fields) if fields.is_empty() => f.write_str("object({})"),
            Shape::Object(fields) => {
                f.write_str("object({ ")?;
                for (at, field) in fields.iter().enumerate() {
                    write!(f, "{}{} = ", comma(at), field.name)?;
                    match field.default {
                        Some(_) => write!(f, "optional({})", field.of)?,
                        None => write!(f, "{}", field.of)?,
                    }
                }
                f.write_str(" })")
            }
        }
    }
}
