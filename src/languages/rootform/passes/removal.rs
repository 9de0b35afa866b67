//! Edits that remove parts of a source and keep the comments.

use crate::diagnostic::edit::Edit;
use crate::schema::removal::is_set_again;
use crate::semantic::condition::comments::{self, comments_in};
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::token::{Token, TokenKind};

/// Returns the edit that removes the attribute at `span` and keeps the comments next to and inside
/// it. Its line is removed if nothing else is on it; in JSON, a comma is removed too. Returns `None` if the
/// attribute is set twice.
pub(crate) fn attribute(document: Document<'_>, span: Span) -> Option<Edit> {
    if is_set_again(document, span) {
        return None;
    }

    match document {
        Document::Json { text, .. } => Some(json::removal(text, span)),
        Document::Native { text, tokens, .. } if comments_in(tokens, span).is_empty() => {
            Some(Edit::delete(with_spaces(text, tokens, span)))
        }
        Document::Native { .. } => {
            comments::keeping_comments(document, span, "").map(|replacement| replacement.edit)
        }
    }
}

/// Returns the span of an attribute with the spaces that would be left over without it.
fn with_spaces(text: &str, tokens: &[Token], attribute: Span) -> Span {
    let before = text[..attribute.start as usize].trim_end_matches([' ', '\t']);
    let is_first_in_line = before.ends_with('\n') || strip_bom(before).is_empty();
    let next = tokens.get(tokens.partition_point(|token| token.span.start < attribute.end));

    match next {
        // The attribute is alone in its line.
        Some(next) if is_first_in_line && next.kind == TokenKind::Newline => {
            Span::new(before.len(), next.span.end as usize)
        }
        // In `a = 1 # why`, the comment takes the place of the attribute.
        Some(next) if is_first_in_line => Span { start: attribute.start, end: next.span.start },
        // `b { a = 1 }`, or the end of the file.
        _ => Span::new(before.len(), attribute.end as usize),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;
    use crate::syntax::json;
    use crate::syntax::native::Reader;

    /// Returns `text` without the attribute `piece`.
    fn without_attribute(text: &str, piece: &str) -> String {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        let Reader { tokens, outline } = &reader;
        let start = text.find(piece).unwrap();
        let span = Span::new(start, start + piece.len());
        let edit = attribute(Document::Native { text, tokens, outline }, span).unwrap();
        apply(text, &[edit]).unwrap()
    }

    #[test]
    fn removes_an_attribute_with_its_line() {
        for (text, rest) in [
            ("b {\n  a = 1\n  w = true\n}\n", "b {\n  a = 1\n}\n"),
            ("b {\r\n  w = true\r\n}\r\n", "b {\r\n}\r\n"),
            ("b {\n  w = true # why\n}\n", "b {\n  # why\n}\n"),
            ("b {\n  w = true /* c */\n}\n", "b {\n  /* c */\n}\n"),
            ("b {\n  /* c */ w = true\n}\n", "b {\n  /* c */\n}\n"),
            ("b { w = true }\n", "b { }\n"),
            ("\u{feff}w = true\na = 1\n", "\u{feff}a = 1\n"),
            ("a = 1\nw = true", "a = 1\n"),
        ] {
            assert_eq!(without_attribute(text, "w = true"), rest, "{text}");
        }
        assert_eq!(
            without_attribute("b {\n  w = (true /* c */)\n}\n", "w = (true /* c */)"),
            "b {\n  /* c */\n}\n"
        );
    }

    #[test]
    fn removes_a_property_with_one_comma() {
        for (text, rest) in [
            (r#"{"b": {"w": true}}"#, r#"{"b": {}}"#),
            (r#"{"b": [{"a": 1, "w": true}]}"#, r#"{"b": [{"a": 1}]}"#),
            ("{\n  \"w\": true,\n  \"a\": 1\n}", "{\n  \"a\": 1\n}"),
        ] {
            let document = json::parse(text).unwrap();
            let start = text.find("\"w\"").unwrap();
            let span = Span::new(start, start + "\"w\": true".len());
            let value = &document.value;
            let edit = attribute(Document::Json { text, value }, span).unwrap();
            assert_eq!(apply(text, &[edit]).unwrap(), rest);
        }
    }
}
