//! Formatting of types and values for messages and editors.

use super::marks::Marks;
use super::partial::known_parts;
use super::{CollectionKind, ObjectField, Type, TypeShape};
use crate::diagnostic::HIDDEN;
use crate::semantic::types::convert::convert;
use crate::syntax::escape::in_quotes;
use std::fmt;

/// Maximum length of a list of primitive values that is [formatted](Type::formatted) on one line.
const MAX_LIST_WIDTH: usize = 60;

impl Type {
    /// Returns the kind of the value with an article, as in "found a list".
    pub(crate) fn noun(&self) -> &'static str {
        match self.shape() {
            TypeShape::Unknown if self.is_null() => "`null`",
            TypeShape::Unknown => "a value",
            TypeShape::Bool(_) => "a boolean",
            TypeShape::Number(_) => "a number",
            TypeShape::String(_) => "a string",
            TypeShape::Collection(CollectionKind::Set, _) => "a set",
            TypeShape::Collection(CollectionKind::Map, _) => "a map",
            TypeShape::Object(_) | TypeShape::Collection(CollectionKind::Mapping, _) => "an object",
            TypeShape::Tuple(_) | TypeShape::Collection(..) => "a list",
        }
    }

    /// Returns the text that is shown instead of a secret value.
    pub(crate) const fn mask(&self) -> Option<&'static str> {
        match self.marks() {
            marks if marks.intersects(Marks::CONFIDENTIAL) => Some(HIDDEN),
            marks if marks.intersects(Marks::FROM_FILE) => Some("(from a file)"),
            marks if marks.intersects(Marks::HIDDEN) => Some(HIDDEN),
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

    /// Returns the value as formatted HCL, with `(unknown)` for the parts that are not known.
    pub(crate) fn formatted(&self) -> String {
        let line = self.on_one_line("(unknown)");
        let is_short_list = self.fields().is_none()
            && line.len() <= MAX_LIST_WIDTH
            && !self.parts().any(Self::shows_parts);
        if !self.shows_parts() || self.length() == Some(0) || is_short_list {
            return line;
        }

        if let Some(fields) = self.fields() {
            return format!("{{{}\n}}", indented(&aligned_attributes(fields)));
        }
        let items: Vec<String> = self.parts().map(|item| item.formatted() + ",").collect();
        format!("[{}\n]", indented(&items))
    }

    /// Returns the value as an expression, with the `placeholder` for each part that is not known.
    fn on_one_line(&self, placeholder: &str) -> String {
        if let Some(mask) = self.mask() {
            return mask.to_owned();
        }
        if self.is_null() {
            return "null".to_owned();
        }

        match self.shape() {
            TypeShape::Bool(Some(value)) => value.to_string(),
            TypeShape::Number(_) if self.is_constant() => match convert(self, &Self::STRING) {
                Ok(text) => text.as_str().unwrap_or_default().to_owned(),
                Err(_) => String::new(),
            },
            TypeShape::String(Some(text)) if self.is_constant() => in_quotes(text),
            TypeShape::String(Some(text)) => {
                in_quotes(&known_parts(text).collect::<Vec<_>>().join(placeholder))
            }
            _ if self.shows_parts() => self.parts_on_one_line(placeholder),
            _ => placeholder.to_owned(),
        }
    }

    /// Returns the value as `[1, 2]` or `{ a = 1, b = 2 }`.
    fn parts_on_one_line(&self, placeholder: &str) -> String {
        let Some(fields) = self.fields() else {
            let items: Vec<String> =
                self.parts().map(|item| item.on_one_line(placeholder)).collect();
            return format!("[{}]", items.join(", "));
        };
        if fields.is_empty() {
            return "{}".to_owned();
        }

        let attributes: Vec<String> = fields
            .iter()
            .map(|field| {
                format!("{} = {}", written_key(field), field.value.on_one_line(placeholder))
            })
            .collect();
        format!("{{ {} }}", attributes.join(", "))
    }

    /// Returns the reason for a mismatch, such as "expected a number, found a list".
    pub(crate) fn instead_of(&self, expected: &str) -> String {
        let noun = if self.is_null() { "`null`" } else { self.noun() };
        format!("expected {expected}, found {noun}")
    }
}

/// Returns `key = value` for each field, with aligned `=` signs.
fn aligned_attributes(fields: &[ObjectField]) -> Vec<String> {
    let entries: Vec<(String, String)> =
        fields.iter().map(|field| (written_key(field), field.value.formatted())).collect();

    // As in `terraform fmt`, a value with several lines interrupts the alignment.
    let groups = entries.chunk_by(|(_, a), (_, b)| !a.contains('\n') && !b.contains('\n'));

    let mut attributes = Vec::new();
    for group in groups {
        let width = group.iter().map(|(key, _)| key.chars().count()).max().unwrap_or(0);
        attributes.extend(group.iter().map(|(key, value)| format!("{key:width$} = {value}")));
    }
    attributes
}

/// Starts each item on a new line, and indents all lines by one level.
fn indented(items: &[String]) -> String {
    format!("\n{}", items.join("\n")).replace('\n', "\n  ")
}

/// Returns the name of a field, in quotes unless it is an identifier.
fn written_key(field: &ObjectField) -> String {
    // After `{`, a `for` starts a loop.
    let is_identifier = hcl_edit::Ident::try_new(&*field.name).is_ok() && &*field.name != "for";
    if is_identifier { field.name.to_string() } else { in_quotes(&field.name) }
}

impl fmt::Display for Type {
    /// Writes the type as a type constraint, without values.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma_before = |index: usize| if index == 0 { "" } else { ", " };

        match self.shape() {
            TypeShape::Unknown => f.write_str("any"),
            TypeShape::Bool(_) => f.write_str("bool"),
            TypeShape::Number(_) => f.write_str("number"),
            TypeShape::String(_) => f.write_str("string"),
            TypeShape::Collection(CollectionKind::Mapping, elements)
                if elements.element_type.is_unknown() =>
            {
                f.write_str("object")
            }
            TypeShape::Collection(CollectionKind::Set, elements) => {
                write!(f, "set({})", elements.element_type)
            }
            TypeShape::Collection(kind, elements) if kind.is_keyed() => {
                write!(f, "map({})", elements.element_type)
            }
            TypeShape::Collection(_, elements) => write!(f, "list({})", elements.element_type),
            TypeShape::Tuple(items) => {
                f.write_str("tuple([")?;
                for (index, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", comma_before(index))?;
                }
                f.write_str("])")
            }
            TypeShape::Object(fields) if fields.is_empty() => f.write_str("object({})"),
            TypeShape::Object(fields) => {
                f.write_str("object({ ")?;
                for (index, field) in fields.iter().enumerate() {
                    write!(f, "{}{} = ", comma_before(index), field.name)?;
                    match field.default {
                        Some(_) => write!(f, "optional({})", field.value)?,
                        None => write!(f, "{}", field.value)?,
                    }
                }
                f.write_str(" })")
            }
        }
    }
}
