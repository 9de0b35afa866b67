//! Removal of an item from its body, together with its line in native syntax or its comma in JSON.
//!
//! The formatter moves comments together with the items next to them. An item is therefore not
//! removed if a comment belongs to it, or if a comment could end up next to another item.

use crate::diagnostic::edit::Edit;
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::json::{self, Value};
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// Returns the edit that removes the item at `span` from its body. Returns `None` if the item has
/// comments or shares its line with other items.
pub fn removal(document: Document<'_>, span: Span) -> Option<Edit> {
    if is_set_again(document, span) {
        return None;
    }

    match document {
        Document::Native { text, tokens, .. } => native(text, tokens, span).map(Edit::delete),
        // An item without a name is an element of an array.
        Document::Json { text, .. } if text.get(span.range())?.starts_with('"') => {
            Some(json::removal(text, span))
        }
        Document::Json { .. } => None,
    }
}

/// Returns the edit that removes the tokens of a native `item`, which include its comments. Its lines
/// are removed too, with the blank lines that would be left over.
pub(crate) fn removal_with_comments(text: &str, tokens: &[Token], item: Range<usize>) -> Edit {
    let kind = |index: usize| tokens.get(index).map(|token| token.kind);
    let begins_line = |index: usize| index == 0 || tokens[index - 1].kind.ends_line();
    let is_blank = |index: &usize| kind(*index) == Some(T::Newline) && begins_line(*index);

    let end = item.end + usize::from(!begins_line(item.end) && kind(item.end) == Some(T::Newline));
    if !begins_line(item.start) || !(begins_line(end) || end == tokens.len()) {
        return Edit::delete(tokens[item.start].span.to(tokens[item.end - 1].span));
    }

    let above = item.start - (0..item.start).rev().take_while(is_blank).count();
    let below = end + (end..tokens.len()).take_while(is_blank).count();
    let is_first = above.checked_sub(2).map_or(above == 0, |last| kind(last) == Some(T::OpenBrace));
    let is_last = kind(below).is_none_or(|kind| kind == T::CloseBrace);
    let start = if is_last { above } else { item.start };
    let end = if is_first || above < item.start { below } else { end };

    let line_start = |index: usize| match index.checked_sub(1) {
        Some(before) => tokens[before].span.end as usize,
        None => text.len() - strip_bom(text).len(),
    };
    Edit::delete(Span::new(line_start(start), line_start(end)))
}

/// Returns the edit that removes the one of the `elements` of a list that contains `span`, unless it is
/// the first.
pub(crate) fn element_removal(elements: &[ValueRef<'_>], span: Span) -> Option<Edit> {
    let position = elements.partition_point(|element| element.span().end < span.end);
    let start = elements.get(position.checked_sub(1)?)?.span().end;
    Some(Edit::delete(Span { start, end: elements.get(position)?.span().end }))
}

/// Checks whether the attribute at `span` is set more than once in its body. Such attributes are
/// not removed automatically, because another value could take effect.
pub fn is_set_again(document: Document<'_>, span: Span) -> bool {
    match document {
        Document::Native { text, tokens, .. } => is_repeated_attribute(text, tokens, span),
        Document::Json { text, value } => is_repeated_property(text, value, span),
    }
}

fn is_repeated_attribute(text: &str, tokens: &[Token], span: Span) -> bool {
    let own = tokens.partition_point(|token| token.span.start < span.start);
    let Some(name) = tokens.get(own).map(|token| token.text(text)) else { return false };

    let mut depth = 0_i32;
    for n in body_start(tokens, own)..tokens.len() {
        let token = tokens[n];
        depth += token.kind.nesting();
        if depth < 0 {
            break;
        }

        let is_sibling = depth == 0
            && n != own
            && token.kind == T::Identifier
            && tokens.get(n + 1).is_some_and(|next| next.kind == T::Equal);
        if is_sibling && token.text(text) == name {
            return true;
        }
    }
    false
}

fn is_repeated_property(text: &str, root: &Value, span: Span) -> bool {
    let mut pending = vec![root];
    while let Some(value) = pending.pop() {
        pending.extend(value.as_array().unwrap_or_default().iter().filter(|v| v.span.covers(span)));

        let properties = value.as_object().unwrap_or_default();
        let Some(own) = properties.iter().find(|p| p.span().covers(span)) else { continue };
        if own.span() == span {
            let name = own.name.value(text);
            return properties.iter().filter(|p| p.name.value(text) == name).count() > 1;
        }
        pending.push(&own.value);
    }
    false
}

fn native(text: &str, tokens: &[Token], span: Span) -> Option<Span> {
    let first = tokens.partition_point(|token| token.span.start < span.start);
    let end = tokens.partition_point(|token| token.span.end <= span.end);
    if tokens.get(first..end)?.iter().any(|token| token.kind.is_comment()) {
        return None;
    }

    let before = first.checked_sub(1).map(|n| tokens[n]);
    let after = tokens.get(end).copied();
    let brace = before.filter(|token| token.kind == T::OpenBrace);
    if let (Some(open), Some(close)) = (brace, after)
        && close.kind == T::CloseBrace
    {
        return Some(Span { start: open.span.end, end: close.span.start });
    }

    let alone = before.is_none_or(|token| token.kind.ends_line())
        && after.is_none_or(|token| token.kind == T::Newline);
    // Remove blank lines above too, since they separate the item from the previous one.
    let blank = tokens[..first].iter().rev().take_while(|t| t.kind == T::Newline).count();
    let above = first - blank;
    let commented = above.checked_sub(1).is_some_and(|n| ends_comment_lines(tokens, n));
    if !alone || commented || has_detached_comments(tokens, first) {
        return None;
    }

    let start = match above.checked_sub(1).map(|n| tokens[n]) {
        Some(comment) if comment.kind == T::LineComment => comment.span.end as usize,
        Some(_) => tokens.get(above)?.span.end as usize,
        None => text.len() - strip_bom(text).len(),
    };
    Some(Span::new(start, after.map_or(text.len(), |token| token.span.end as usize)))
}

/// Checks whether the token `n` is the end of one or more comments on their own lines.
fn ends_comment_lines(tokens: &[Token], n: usize) -> bool {
    let comments = tokens[..=n].iter().rev().take_while(|t| t.kind.is_comment()).count();
    if comments == 0 {
        return false;
    }

    let first = n + 1 - comments;
    // A line comment ends its line, so comments before the last one are on a line above.
    let lines = tokens[first..n].iter().any(|token| token.kind == T::LineComment);
    lines || first == 0 || tokens[first - 1].kind.ends_line()
}

/// Checks whether a comment in the body around the token `inside` is separated by a blank line from
/// the item below. Sorting the items can move such comments next to another item.
fn has_detached_comments(tokens: &[Token], inside: usize) -> bool {
    let start = body_start(tokens, inside);
    let mut depth = 0_i32;
    let mut comment = false;
    let mut is_detached = false;
    for n in start..tokens.len() {
        let token = tokens[n];
        if depth == 0 && token.kind.closes() {
            break;
        }
        depth += token.kind.nesting();
        if depth > 0 || token.kind.closes() {
            comment = false;
            continue;
        }

        // A comment on the same line as the opening brace belongs to the block.
        let begins_line = n == 0 || tokens[n - 1].kind.ends_line();
        match token.kind {
            T::Newline => is_detached |= comment && begins_line,
            kind if kind.is_comment() => comment |= begins_line,
            _ if is_detached => return true,
            _ => comment = false,
        }
    }
    false
}

/// Returns the index of the token after the innermost brace that is open at token `at`, or 0.
fn body_start(tokens: &[Token], at: usize) -> usize {
    let mut depth = 0_i32;
    for n in (0..at).rev() {
        depth += tokens[n].kind.nesting();
        if depth > 0 {
            return n + 1;
        }
    }
    0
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
}
