//! Types in messages.

use super::convert::convert;
use super::marks::Marks;
use super::partial::known_parts;
use super::value::{Collection, Field, Shape, Type};
use crate::diagnostic::HIDDEN;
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

    /// Returns the value as an expression on one line, with `…` for the parts that are not known.
    pub(crate) fn written(&self) -> String {
        let quoted = |text: &str| serde_json::Value::from(text).to_string();
        let list = |parts: Vec<String>| parts.join(", ");
        match (self.shape(), self.fields()) {
            _ if self.marks().has(Marks::CONFIDENTIAL) => HIDDEN.to_owned(),
            _ if self.marks().has(Marks::FROM_FILE) => "(from a file)".to_owned(),
            _ if self.marks().has(Marks::HIDDEN) => HIDDEN.to_owned(),
            _ if self.is_null() => "null".to_owned(),
            (Shape::Bool(Some(value)), _) => value.to_string(),
            (Shape::Number(_), _) if self.is_constant() => convert(self, &Self::STRING)
                .ok()
                .and_then(|text| Some(text.as_str()?.to_owned()))
                .unwrap_or_default(),
            (Shape::String(Some(text)), _) if self.is_constant() => quoted(text),
            (Shape::String(Some(text)), _) => {
                quoted(&known_parts(text).collect::<Vec<_>>().join("…"))
            }
            _ if self.is_primitive() || !self.is_present() => "…".to_owned(),
            (_, Some([])) => "{}".to_owned(),
            (_, Some(fields)) => {
                let entry = |field: &Field| {
                    let is_plain = hcl_edit::Ident::try_new(&*field.name).is_ok();
                    let key = if is_plain { field.name.to_string() } else { quoted(&field.name) };
                    format!("{key} = {}", field.of.written())
                };
                format!("{{ {} }}", list(fields.iter().map(entry).collect()))
            }
            (_, None) => format!("[{}]", list(self.parts().map(Self::written).collect())),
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
