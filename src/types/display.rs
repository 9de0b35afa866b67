//! Formatting of types and values for messages and editors.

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
        if self.marks().has(Marks::CONFIDENTIAL) {
            return HIDDEN.to_owned();
        }
        if self.marks().has(Marks::FROM_FILE) {
            return "(from a file)".to_owned();
        }
        if self.marks().has(Marks::HIDDEN) {
            return HIDDEN.to_owned();
        }
        if self.is_null() {
            return "null".to_owned();
        }

        match self.shape() {
            Shape::Bool(Some(value)) => value.to_string(),
            Shape::Number(_) if self.is_constant() => match convert(self, &Self::STRING) {
                Ok(text) => text.as_str().unwrap_or_default().to_owned(),
                Err(_) => String::new(),
            },
            Shape::String(Some(text)) if self.is_constant() => quoted(text),
            Shape::String(Some(text)) => quoted(&known_parts(text).collect::<Vec<_>>().join("…")),
            _ if self.is_primitive() || !self.is_present() => "…".to_owned(),
            _ => self.written_parts(),
        }
    }

    /// Returns the known elements or attributes as a tuple or an object expression.
    fn written_parts(&self) -> String {
        match self.fields() {
            Some([]) => "{}".to_owned(),
            Some(fields) => {
                let entries: Vec<String> = fields.iter().map(written_field).collect();
                format!("{{ {} }}", entries.join(", "))
            }
            None => {
                let items: Vec<String> = self.parts().map(Self::written).collect();
                format!("[{}]", items.join(", "))
            }
        }
    }

    /// Returns the reason for a mismatch, such as "expected a number, found a list".
    pub(crate) fn instead_of(&self, expected: &str) -> String {
        let found = if self.is_null() { "`null`" } else { self.noun() };
        format!("expected {expected}, found {found}")
    }
}

/// Returns `key = value`, with quotes around a key that is not an identifier.
fn written_field(field: &Field) -> String {
    let is_identifier = hcl_edit::Ident::try_new(&*field.name).is_ok();
    let key = if is_identifier { field.name.to_string() } else { quoted(&field.name) };
    format!("{key} = {}", field.of.written())
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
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
