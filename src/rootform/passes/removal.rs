//! Edits that remove parts of a source and keep the comments.

use crate::diagnostic::edit::Edit;
use crate::schema::removal::is_set_again;
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::token::{Token, TokenKind};

/// Returns the edit that replaces a part of an expression and keeps the comments in it, and whether
/// there are any. Returns `None` if they cannot be kept: in a JSON string, or if a comment would
/// end a line that has to continue.
pub fn keeping_comments(
    document: Document<'_>,
    span: Span,
    replacement: &str,
) -> Option<(Edit, bool)> {
    let text = document.text();
    let comments = match document {
        Document::Native { tokens, .. } => comments_in(tokens, span),
        Document::Json { .. } if may_have_comment(text.get(span.range())?) => return None,
        Document::Json { .. } => Vec::new(),
    };
    if comments.is_empty() {
        return Some((Edit::replace(span, replacement), false));
    }

    let before = &text[..span.start as usize];
    let after = &text[span.end as usize..];
    if !can_move(&comments, after) {
        return None;
    }

    // `a && /* why */ true` becomes `a /* why */`.
    let mut new_text = replacement.to_owned();
    for comment in comments {
        if !new_text.is_empty() && !new_text.ends_with('\n') {
            new_text.push(' ');
        }
        new_text.push_str(comment.text(text));
    }

    let needs_space = |c: char| !c.is_whitespace() && !matches!(c, '(' | ')');
    if before.ends_with(needs_space) {
        new_text.insert(0, ' ');
    }
    if after.starts_with(needs_space) && !new_text.ends_with('\n') {
        new_text.push(' ');
    }
    Some((Edit::replace(span, new_text), true))
}

/// Checks whether an expression in a JSON string may have a comment. There, `/` can be escaped.
fn may_have_comment(source: &str) -> bool {
    ["/*", "//", "#", "\\/"].iter().any(|start| source.contains(start))
}

/// Checks whether `comments` can be placed right before the text `after`. A line comment ends its line, so it has to be
/// the last of them, and the line has to end there anyway.
fn can_move(comments: &[Token], after: &str) -> bool {
    let is_at_end_of_line = after.trim_start_matches([' ', '\t', '\r']).starts_with('\n');
    match comments.iter().position(|comment| comment.kind == TokenKind::LineComment) {
        Some(position) => position == comments.len() - 1 && is_at_end_of_line,
        None => true,
    }
}

fn comments_in(tokens: &[Token], span: Span) -> Vec<Token> {
    let first = tokens.partition_point(|token| token.span.start < span.start);
    tokens[first..]
        .iter()
        .take_while(|token| token.span.start < span.end)
        .filter(|token| token.kind.is_comment())
        .copied()
        .collect()
}

/// Returns the edit that removes the attribute at `span` and keeps the comments next to and inside
/// it. Its line is removed if nothing else is on it; in JSON, a comma is removed too. Returns `None` if the
/// attribute is set twice.
pub fn attribute(document: Document<'_>, span: Span) -> Option<Edit> {
    if is_set_again(document, span) {
        return None;
    }

    match document {
        Document::Json { text, .. } => Some(json::removal(text, span)),
        Document::Native { text, tokens, .. } if comments_in(tokens, span).is_empty() => {
            Some(Edit::delete(with_spaces(text, tokens, span)))
        }
        Document::Native { .. } => keeping_comments(document, span, "").map(|(edit, _)| edit),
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

    /// Returns the text without the part from `from` to `to`, and whether comments were kept.
    fn without(text: &str, from: &str, to: &str) -> Option<(String, bool)> {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        let Reader { tokens, outline } = &reader;
        let document = Document::Native { text, tokens, outline };
        let span = Span::new(text.find(from).unwrap(), text.find(to).unwrap());
        let (edit, comments) = keeping_comments(document, span, "")?;
        Some((apply(text, &[edit]).unwrap(), comments))
    }

    #[test]
    fn removing_an_item_keeps_comments_around_it() {
        let text = "x = (a && /* one */ true)\n";
        assert_eq!(without(text, " &&", ")"), Some(("x = (a /* one */)\n".to_owned(), true)));
        let text = "x = (true /* one */ && a)\n";
        assert_eq!(without(text, "true", "a)"), Some(("x = (/* one */ a)\n".to_owned(), true)));
        let text = "x = (a && # one\n  true\n)\n";
        assert_eq!(without(text, " &&", "\n)"), Some(("x = (a # one\n\n)\n".to_owned(), true)));
        assert_eq!(without("x = a && b\n", " &&", "\n"), Some(("x = a\n".to_owned(), false)));
    }

    #[test]
    fn operand_is_kept_if_a_comment_would_hide_the_rest() {
        assert_eq!(without("x = (a # one\n  && true) || b\n", " # one", " || b"), None);
    }
}
