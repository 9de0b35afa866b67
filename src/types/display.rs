//! Formatting of types and values for messages and editors.

use super::convert::convert;
use super::marks::Marks;
use super::partial::known_parts;
use super::value::{Collection, Field, Shape, Type};
use crate::diagnostic::HIDDEN;
use crate::syntax::escape::in_quotes;
use std::fmt;

/// Maximum length of a list of primitive values that is [formatted](Type::formatted) on one line.
const MAX_LIST_WIDTH: usize = 60;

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

    /// Returns the text that is shown instead of a secret value.
    pub(crate) const fn mask(&self) -> Option<&'static str> {
        match self.marks() {
            marks if marks.has(Marks::CONFIDENTIAL) => Some(HIDDEN),
            marks if marks.has(Marks::FROM_FILE) => Some("(from a file)"),
            marks if marks.has(Marks::HIDDEN) => Some(HIDDEN),
            _ => None,
        }
    }

    /// Checks whether the value is written as a tuple or an object.
    pub(crate) const fn shows_parts(&self) -> bool {
        self.is_present() && !self.is_primitive() && self.mask().is_none()
    }

    /// Returns the value as an expression on one line, with `…` for the parts that are not known.
    pub(crate) fn written(&self) -> String {
        self.on_one_line("…")
    }

    fn on_one_line(&self, unknown: &str) -> String {
        if let Some(mask) = self.mask() {
            return mask.to_owned();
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
            Shape::String(Some(text)) if self.is_constant() => in_quotes(text),
            Shape::String(Some(text)) => {
                in_quotes(&known_parts(text).collect::<Vec<_>>().join(unknown))
            }
            _ if !self.shows_parts() => unknown.to_owned(),
            _ => match self.fields() {
                Some([]) => "{}".to_owned(),
                Some(fields) => {
                    let entry = |field: &Field| {
                        format!("{} = {}", written_key(field), field.of.on_one_line(unknown))
                    };
                    let entries: Vec<_> = fields.iter().map(entry).collect();
                    format!("{{ {} }}", entries.join(", "))
                }
                None => {
                    let items: Vec<_> =
                        self.parts().map(|item| item.on_one_line(unknown)).collect();
                    format!("[{}]", items.join(", "))
                }
            },
        }
    }

    /// Returns the value as formatted HCL, with `(unknown)` for the parts that are not known.
    pub(crate) fn formatted(&self) -> String {
        let line = self.on_one_line("(unknown)");
        let is_short_list = self.fields().is_none()
            && line.len() <= MAX_LIST_WIDTH
            && !self.parts().any(Self::shows_parts);
        if !self.shows_parts() || self.length() == Some(0) || is_short_list {
            return line;
        }

        let indented = |lines: Vec<String>| format!("\n{}", lines.join("\n")).replace('\n', "\n  ");
        let Some(fields) = self.fields() else {
            let items = self.parts().map(|item| item.formatted() + ",").collect();
            return format!("[{}\n]", indented(items));
        };

        // As in `terraform fmt`, a value with several lines interrupts the alignment.
        let entries: Vec<_> =
            fields.iter().map(|field| (written_key(field), field.of.formatted())).collect();
        let mut lines = Vec::new();
        for aligned in entries.chunk_by(|(_, a), (_, b)| !a.contains('\n') && !b.contains('\n')) {
            let width = aligned.iter().map(|(key, _)| key.chars().count()).max().unwrap_or(0);
            lines.extend(aligned.iter().map(|(key, value)| format!("{key:width$} = {value}")));
        }
        format!("{{{}\n}}", indented(lines))
    }

    /// Returns the reason for a mismatch, such as "expected a number, found a list".
    pub(crate) fn instead_of(&self, expected: &str) -> String {
        let found = if self.is_null() { "`null`" } else { self.noun() };
        format!("expected {expected}, found {found}")
    }
}

/// Returns the name of a field, in quotes unless it is an identifier.
fn written_key(field: &Field) -> String {
    // After `{`, a `for` starts a loop.
    let is_identifier = hcl_edit::Ident::try_new(&*field.name).is_ok() && &*field.name != "for";
    if is_identifier { field.name.to_string() } else { in_quotes(&field.name) }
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
