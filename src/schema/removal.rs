//! Removal of an item from its body, together with its line in native syntax or its comma in JSON.
//!
//! The formatter moves comments together with the items next to them. An item is therefore not
//! removed if a comment belongs to it, or if a comment could end up next to another item.

use crate::diagnostic::edit::Edit;
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::json::{self, Property, Value};
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Returns the edit that removes the item at `span` from its body. Returns `None` if the item has
/// comments or shares its line with other items.
pub fn removal(document: Document<'_>, span: Span) -> Option<Edit> {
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

/// Returns the edit that removes the tokens of a native `item`, which include its comments. Its lines
/// are removed too, with the blank lines that would be left over.
pub(crate) fn removal_with_comments(text: &str, tokens: &[Token], item: Range<usize>) -> Edit {
    let mut lines = item.clone();
    if !starts_line(tokens, lines.end) && kind_at(tokens, lines.end) == Some(TokenKind::Newline) {
        lines.end += 1;
    }

    let has_own_lines = starts_line(tokens, lines.start)
        && (starts_line(tokens, lines.end) || lines.end == tokens.len());
    if !has_own_lines {
        return Edit::delete(tokens[item.start].span.to(tokens[item.end - 1].span));
    }

    let removed = with_leftover_blank_lines(tokens, lines);
    let start = offset_after(text, &tokens[..removed.start]);
    let end = offset_after(text, &tokens[..removed.end]);
    Edit::delete(Span::new(start, end))
}

/// Extends the tokens of whole `lines` by the blank lines that would otherwise be doubled, or be
/// left at the start or the end of the body.
fn with_leftover_blank_lines(tokens: &[Token], lines: Range<usize>) -> Range<usize> {
    let is_blank_line =
        |&index: &usize| tokens[index].kind == TokenKind::Newline && starts_line(tokens, index);
    let blank_lines_above = (0..lines.start).rev().take_while(is_blank_line).count();
    let blank_lines_below = (lines.end..tokens.len()).take_while(is_blank_line).count();

    let is_first_item = match &tokens[..lines.start - blank_lines_above] {
        [] => true,
        [.., previous, _line_end] => previous.kind == TokenKind::OpenBrace,
        [_] => false,
    };
    let is_last_item = kind_at(tokens, lines.end + blank_lines_below)
        .is_none_or(|kind| kind == TokenKind::CloseBrace);

    let mut extended = lines;
    if is_last_item {
        extended.start -= blank_lines_above;
    }
    if is_first_item || blank_lines_above > 0 {
        extended.end += blank_lines_below;
    }
    extended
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
pub fn is_set_again(document: Document<'_>, span: Span) -> bool {
    match document {
        Document::Native { text, tokens, .. } => is_repeated_attribute(text, tokens, span),
        Document::Json { text, value } => {
            PropertyInObject::find(value, span).is_some_and(|property| property.is_repeated(text))
        }
    }
}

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

/// Returns the span that has to be deleted to remove the native item at `span`.
fn native_span_to_remove(text: &str, tokens: &[Token], span: Span) -> Option<Span> {
    let item_start = tokens.partition_point(|token| token.span.start < span.start);
    let item_end = tokens.partition_point(|token| token.span.end <= span.end);
    if tokens.get(item_start..item_end)?.iter().any(|token| token.kind.is_comment()) {
        return None;
    }

    let preceding = &tokens[..item_start];
    let next = tokens.get(item_end);

    // b { a = 1 }
    if let (Some(open), Some(close)) = (preceding.last(), next)
        && open.kind == TokenKind::OpenBrace
        && close.kind == TokenKind::CloseBrace
    {
        return Some(Span { start: open.span.end, end: close.span.start });
    }

    let has_own_lines = starts_line(tokens, item_start)
        && next.is_none_or(|token| token.kind == TokenKind::Newline);
    if !has_own_lines {
        return None;
    }

    // Remove blank lines above too, since they separate the item from the previous item.
    let newline_count =
        preceding.iter().rev().take_while(|token| token.kind == TokenKind::Newline).count();
    let (above, newlines) = preceding.split_at(item_start - newline_count);
    if ends_with_comment_line(above) || has_detached_comments(tokens, item_start) {
        return None;
    }

    let start = match above.last() {
        // Keep the line break of the previous line. A line comment contains its line break.
        Some(last) if last.kind != TokenKind::LineComment => newlines.first()?.span.end as usize,
        _ => offset_after(text, above),
    };
    let end = next.map_or(text.len(), |newline| newline.span.end as usize);
    Some(Span::new(start, end))
}

/// Checks whether `tokens` end with a comment that does not follow code in its line.
fn ends_with_comment_line(tokens: &[Token]) -> bool {
    let comment_count = tokens.iter().rev().take_while(|token| token.kind.is_comment()).count();
    let first_comment = tokens.len() - comment_count;

    (first_comment..tokens.len()).any(|index| starts_line(tokens, index))
}

/// Checks whether the body around the token at `inner_index` has a comment that a blank line
/// separates from the item below. Sorting the items can move such a comment next to another item.
///
/// ```hcl
/// a = 1
/// # A detached comment.
///
/// b = 2
/// ```
fn has_detached_comments(tokens: &[Token], inner_index: usize) -> bool {
    let mut depth = 0_i32;
    let mut follows_comment = false;
    let mut follows_detached_comment = false;

    for (index, token) in tokens.iter().enumerate().skip(body_start(tokens, inner_index)) {
        if depth == 0 && token.kind.closes() {
            break;
        }

        depth += token.kind.nesting();
        let is_nested = depth > 0 || token.kind.closes();
        if is_nested {
            follows_comment = false;
        } else if token.kind == TokenKind::Newline {
            let is_blank_line = starts_line(tokens, index);
            follows_detached_comment |= follows_comment && is_blank_line;
        } else if token.kind.is_comment() {
            // A comment on the same line as the opening brace belongs to the block.
            follows_comment |= starts_line(tokens, index);
        } else if follows_detached_comment {
            return true;
        } else {
            follows_comment = false;
        }
    }
    false
}

/// Returns the index of the token after the innermost brace that is open at `inner_index`, or 0.
fn body_start(tokens: &[Token], inner_index: usize) -> usize {
    let mut depth = 0_i32;
    for index in (0..inner_index).rev() {
        depth += tokens[index].kind.nesting();
        if depth > 0 {
            return index + 1;
        }
    }
    0
}

fn kind_at(tokens: &[Token], index: usize) -> Option<TokenKind> {
    tokens.get(index).map(|token| token.kind)
}

fn starts_line(tokens: &[Token], index: usize) -> bool {
    index == 0 || tokens[index - 1].kind.ends_line()
}

/// Returns the offset after the `leading` tokens of `text`. A byte order mark is always skipped.
fn offset_after(text: &str, leading: &[Token]) -> usize {
    match leading.last() {
        Some(token) => token.span.end as usize,
        None => text.len() - strip_bom(text).len(),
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
