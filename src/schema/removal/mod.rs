//! Removal of an item from its body, together with its line in native syntax or its comma in JSON.
//!
//! The formatter moves comments together with the items next to them. An item is therefore not
//! removed if a comment belongs to it, or if a comment could end up next to another item.

mod tokens;
mod with_comments;
mod without_comments;

pub(crate) use with_comments::removal_with_comments;

use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::json::{self, Property, Value};
use crate::syntax::token::{Token, TokenKind};
use tokens::{body_start, kind_at};
use without_comments::native_span_to_remove;

/// Returns the edit that removes the item at `span` from its body. Returns `None` if the item has
/// comments or shares its line with other items.
pub(crate) fn removal(document: Document<'_>, span: Span) -> Option<Edit> {
    match document {
        Document::Native { text, tokens, .. } => {
            if is_repeated_attribute(text, tokens, span) {
                return None;
            }
            native_span_to_remove(text, tokens, span).map(Edit::delete)
        }
        Document::Json { text, value } => {
            // An item that is not a property is an element of an array, and is kept.
            let property = PropertyInObject::find(value, span)?;
            if property.is_repeated(text) {
                return None;
            }
            Some(json::removal(text, span))
        }
    }
}

/// Returns the edit that removes the list element that contains `span`, with the comma before it.
/// Returns `None` for the first element.
pub(crate) fn element_removal(elements: &[ValueRef<'_>], span: Span) -> Option<Edit> {
    let position = elements.partition_point(|element| element.span().end < span.end);
    let previous = elements[..position].last()?;
    let element = elements.get(position)?;
    Some(Edit::delete(Span { start: previous.span().end, end: element.span().end }))
}

/// Checks whether the attribute at `span` is set more than once in its body. Such attributes are
/// not removed automatically, because another value could take effect.
pub(crate) fn is_set_again(document: Document<'_>, span: Span) -> bool {
    match document {
        Document::Native { text, tokens, .. } => is_repeated_attribute(text, tokens, span),
        Document::Json { text, value } => {
            PropertyInObject::find(value, span).is_some_and(|property| property.is_repeated(text))
        }
    }
}

/// Checks whether the body around the native item at `span` has another `name =` with its name.
fn is_repeated_attribute(text: &str, tokens: &[Token], span: Span) -> bool {
    let name_index = tokens.partition_point(|token| token.span.start < span.start);
    let Some(name) = tokens.get(name_index) else { return false };

    let mut depth = 0_i32;
    for (index, token) in tokens.iter().enumerate().skip(body_start(tokens, name_index)) {
        depth += token.kind.nesting();
        if depth < 0 {
            break;
        }

        let is_other_attribute = depth == 0
            && index != name_index
            && token.kind == TokenKind::Identifier
            && kind_at(tokens, index + 1) == Some(TokenKind::Equal);
        if is_other_attribute && token.text(text) == name.text(text) {
            return true;
        }
    }
    false
}

/// A JSON property, and all properties of the object that contains it.
struct PropertyInObject<'t> {
    property: &'t Property,
    object: &'t [Property],
}

impl<'t> PropertyInObject<'t> {
    /// Finds the property whose span is exactly `span`.
    fn find(root: &'t Value, span: Span) -> Option<Self> {
        let mut value = root;
        loop {
            if let Some(elements) = value.as_array() {
                value = elements.iter().find(|element| element.span.covers(span))?;
                continue;
            }

            let object = value.as_object()?;
            let property = object.iter().find(|property| property.span().covers(span))?;
            if property.span() == span {
                return Some(Self { property, object });
            }
            value = &property.value;
        }
    }

    fn is_repeated(&self, text: &str) -> bool {
        let name = self.property.name.value(text);
        self.object.iter().filter(|property| property.name.value(text) == name).count() > 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;
    use crate::syntax::native::Reader;

    /// Returns `text` without the item written as `item`.
    fn without(text: &str, item: &str) -> Option<String> {
        let start = text.find(item).unwrap();
        let span = Span::new(start, start + item.len());
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        let Reader { tokens, outline } = &reader;
        let document = Document::Native { text, tokens, outline };
        removal(document, span).map(|edit| apply(text, &[edit]).unwrap())
    }

    #[test]
    fn removes_an_item_with_its_lines() {
        for (text, item, rest) in [
            ("b {\n  a = 1\n  c = 2\n}\n", "a = 1", "b {\n  c = 2\n}\n"),
            ("b {\r\n  a = 1\r\n\r\n\r\n  c = 2\r\n}\r\n", "c = 2", "b {\r\n  a = 1\r\n}\r\n"),
            (
                "b {\n  a = 1 # x\n\n  c = 2\n\n  d = 3\n}\n",
                "c = 2",
                "b {\n  a = 1 # x\n\n  d = 3\n}\n",
            ),
            ("b { # x\n  a = 1\n}\n", "a = 1", "b { # x\n}\n"),
            ("b { a = 1 }\n", "a = 1", "b {}\n"),
            ("\u{feff}\na = 1\nb = 2", "a = 1", "\u{feff}b = 2"),
            ("a = 1\nb = 2", "b = 2", "a = 1\n"),
            ("b {\n  # x\n  c = 1\n  a = 1\n}\n", "a = 1", "b {\n  # x\n  c = 1\n}\n"),
            ("b {\n  a = 1\n  # x\n}\n", "a = 1", "b {\n  # x\n}\n"),
            (
                "b {\n  c {\n    # x\n\n    d = 1\n  }\n  a = 1\n}\n",
                "a = 1",
                "b {\n  c {\n    # x\n\n    d = 1\n  }\n}\n",
            ),
        ] {
            assert_eq!(without(text, item).as_deref(), Some(rest), "{text}");
        }
    }

    #[test]
    fn keeps_an_item_with_comments() {
        for text in [
            "b {\n  # x\n  a = 1\n}\n",
            "b {\n  # x\n\n  a = 1\n}\n",
            "b {\n  /* x */\n  a = 1\n}\n",
            "b {\n  /* x */ a = 1\n}\n",
            "b {\n  a = 1 # x\n}\n",
            "b {\n  a = 1 /* x */\n}\n",
            "b { /* x */ a = 1 }\n",
            "b {\n  a = 1\n  # x\n\n  c = 1\n}\n",
            "b {\n  c = 1 # w\n  # x\n  a = 1\n}\n",
            "b {\n  a = 1\n  c = 2\n  a = 3\n}\n",
        ] {
            assert_eq!(without(text, "a = 1"), None, "{text}");
        }
        assert_eq!(without("b {\n  a = /* x */ 1\n}\n", "a = /* x */ 1"), None);
    }

    #[test]
    fn removes_a_property_with_one_comma() {
        let text = "{\"a\": 1, \"b\": [{}], \"c\": 3}";
        let without = |item: &str| {
            let start = text.find(item).unwrap();
            let span = Span::new(start, start + item.len());
            apply(text, &[json::removal(text, span)])
        };
        assert_eq!(without("\"a\": 1").unwrap(), "{\"b\": [{}], \"c\": 3}");
        assert_eq!(without("\"c\": 3").unwrap(), "{\"a\": 1, \"b\": [{}]}");
        assert_eq!(without("{}").unwrap(), "{\"a\": 1, \"b\": [], \"c\": 3}");
    }

    #[test]
    fn keeps_an_element_of_an_array() {
        let text = r#"{"a": ["x", {}]}"#;
        let tree = json::parse(text).expect("JSON");
        let document = Document::Json { text, value: &tree.value };

        for element in ["\"x\"", "{}"] {
            let start = text.find(element).unwrap();
            let span = Span::new(start, start + element.len());
            assert!(removal(document, span).is_none(), "{element}");
        }
    }
}
