//! Reads what is needed to hide secrets from a file with syntax errors.
//!
//! A diagnostic about a syntax error shows the lines around the error, and these lines can contain
//! a secret. Such a file has no tree to say where a value ends or which attribute it belongs to:
//!
//! ```hcl
//! __schema = "service.schema.hcl"
//! password = correct horse battery # the quotes are missing
//! ```
//!
//! This module therefore works on tokens and on text. It finds the schema of the file, which says
//! whether there can be secrets, and everything that could be a value. If in doubt, it hides more.

use crate::span::{Span, merged};
use crate::syntax::lexer::lex;
use crate::syntax::literal::unescape;
use crate::syntax::misquoted::possible_values;
use crate::syntax::token::{Token, TokenKind};

/// Returns the spans of everything in `text` that could be a value, in order.
///
/// If `json` is set, the only span is the whole text.
pub(crate) fn values(text: &str, json: bool) -> Vec<Span> {
    if json {
        return vec![Span::new(0, text.len())];
    }
    merged([native_values(&lex(text)), possible_values(text, &|_| true)].concat())
}

/// Returns the spans of the assigned values, and of the literals outside of assignments.
fn native_values(tokens: &[Token]) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut remaining = tokens;

    while let Some(token) = remaining.split_off_first() {
        if matches!(token.kind, TokenKind::Equal | TokenKind::Colon | TokenKind::Minus) {
            // password = correct horse
            // password: correct horse
            // - correct horse
            let (value, after_value) = split_after_value(remaining);
            remaining = after_value;

            // One span also covers the spaces, which can be part of a string without its quotes.
            if let (Some(first), Some(last)) = (value.first(), value.last()) {
                spans.push(first.span.to(last.span));
            }
        } else if may_be_literal(token) {
            // password "correct horse"
            spans.push(token.span);
        }
    }

    spans
}

/// Splits the tokens that follow a `=` or a `:` into the value and the rest of the file.
///
/// A value ends with its line, or at the `}` of the enclosing block, but never inside of its own
/// brackets. If a bracket is not closed, the value extends to the end of the file.
///
/// ```hcl
/// login { password = "a" }
/// passwords = [
///   "b",
/// ]
/// ```
fn split_after_value(tokens: &[Token]) -> (&[Token], &[Token]) {
    let mut open_brackets = 0_usize;

    for (index, token) in tokens.iter().enumerate() {
        let can_end_value = token.kind.ends_line() || token.kind == TokenKind::CloseBrace;
        if can_end_value && open_brackets == 0 {
            return tokens.split_at(index);
        }

        if token.kind.opens() {
            open_brackets += 1;
        } else if token.kind.closes() {
            // The bracket may never have been opened, as in `password = a)b`.
            open_brackets = open_brackets.saturating_sub(1);
        }
    }

    (tokens, &[])
}

/// Checks whether a token is a number, a part of a string or a heredoc, or invalid characters.
fn may_be_literal(token: &Token) -> bool {
    match token.kind {
        TokenKind::Number
        | TokenKind::QuotedText
        | TokenKind::OpenHeredoc
        | TokenKind::HeredocText
        | TokenKind::Unknown => !token.span.is_empty(),
        _ => false,
    }
}

/// Checks whether a schema document with syntax errors may declare a sensitive attribute.
///
/// The error can turn `sensitive = true` into a part of a string or a comment, so any occurrence
/// of the word counts.
pub(super) fn may_declare_secrets(text: &str) -> bool {
    text.contains("sensitive")
}

/// Returns the value of the first `name = "value"` in the `tokens` of `text`, at any depth.
pub(super) fn string_attribute(text: &str, tokens: &[Token], name: &str) -> Option<String> {
    for [key, equal, open_quote, content, close_quote] in tokens.array_windows() {
        let is_assignment = key.kind == TokenKind::Identifier && equal.kind == TokenKind::Equal;
        let is_plain_string = open_quote.kind == TokenKind::OpenQuote
            && content.kind == TokenKind::QuotedText
            && close_quote.kind == TokenKind::CloseQuote;

        if is_assignment && is_plain_string && key.text(text) == name {
            return Some(unescape(content.text(text)).into_owned());
        }
    }

    None
}

/// Returns the value of the first `"name": "value"` in a JSON text, at any depth.
///
/// Invalid JSON has neither a tree nor tokens, so this searches the text.
pub(super) fn string_property(text: &str, name: &str) -> Option<String> {
    let key = format!("\"{name}\"");

    for (key_start, _) in text.match_indices(&key) {
        let after_key = text[key_start + key.len()..].trim_start();
        let Some(after_colon) = after_key.strip_prefix(':') else { continue };

        // A stream stops after its first value, so later syntax errors do not matter.
        let mut stream = serde_json::Deserializer::from_str(after_colon).into_iter::<String>();
        if let Some(Ok(value)) = stream.next() {
            return Some(value);
        }
    }

    None
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Replaces each value in a native `text` with an asterisk.
    fn masked(text: &str) -> String {
        let mut masked = text.to_owned();
        for span in native_values(&lex(text)).into_iter().rev() {
            masked.replace_range(span.range(), "*");
        }
        masked
    }

    fn schema_attribute(text: &str) -> Option<String> {
        string_attribute(text, &lex(text), "__schema")
    }

    #[test]
    fn value_ends_with_its_line() {
        assert_eq!(masked("a = \"x\" y\nb = 1\n"), "a = *\nb = *\n");
        assert_eq!(masked("a = \"x\nb = 1\n"), "a = *\nb = *\n");
        assert_eq!(masked("a = x # why\n"), "a = * # why\n");
        assert_eq!(masked("a: x\n"), "a: *\n");
    }

    #[test]
    fn value_ends_with_its_block() {
        assert_eq!(masked("b {\n  c = d }\n"), "b {\n  c = * }\n");
    }

    #[test]
    fn value_continues_in_brackets_and_heredocs() {
        assert_eq!(masked("a = [1,\n  x\n]\nb = 1\n"), "a = *\nb = *\n");
        assert_eq!(masked("a = <<E\nx\nE\nb = 1\n"), "a = *\nb = *\n");
    }

    #[test]
    fn unbalanced_brackets_belong_to_the_value() {
        assert_eq!(masked("a = )\nb = 1\n"), "a = *\nb = *\n");
        assert_eq!(masked("a = [1\nb = 1"), "a = *");
    }

    #[test]
    fn missing_value_has_no_span() {
        assert_eq!(masked("a =\nb = 1\n"), "a =\nb = *\n");
    }

    #[test]
    fn string_outside_of_an_assignment_may_be_a_value() {
        assert_eq!(masked("a \"x\"\n"), "a \"*\"\n");
        assert_eq!(masked("b \"l\" {\n  a = x\n"), "b \"*\" {\n  a = *\n");
    }

    #[test]
    fn attribute_is_found_after_a_syntax_error() {
        assert_eq!(schema_attribute("a = (\n__schema = \"x/y\"\n").as_deref(), Some("x/y"));
    }

    #[test]
    fn attribute_must_be_a_string() {
        assert_eq!(schema_attribute("__schema = x\n"), None);
    }

    #[test]
    fn property_is_found_between_syntax_errors() {
        let text = r#"{"a": 1 2, "__schema": "x\/y", "#;
        assert_eq!(string_property(text, "__schema").as_deref(), Some("x/y"));
    }
}
