//! Recovery of information from files with syntax errors: the spans of possibly sensitive values,
//! and the schema that the file refers to.
//!
//! Syntax errors make it unclear where a value ends and which attribute it belongs to. Everything
//! that could be a value is therefore treated as sensitive, and so is a whole JSON file.

use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::unescape;
use crate::syntax::token::{Token, TokenKind as T};

/// Returns the spans of everything in `text` that could be a value, in order.
pub fn values(text: &str, json: bool) -> Vec<Span> {
    if json { vec![Span::new(0, text.len())] } else { native_values(&lex(text)) }
}

/// Returns the value that is assigned to `name` anywhere in `text`, if it is a plain string.
pub(super) fn set_to(text: &str, json: bool, name: &str) -> Option<String> {
    if json {
        return text.match_indices(&format!("\"{name}\"")).find_map(|(at, key)| {
            let value = text[at + key.len()..].trim_start().strip_prefix(':')?;
            serde_json::Deserializer::from_str(value).into_iter().next()?.ok()
        });
    }

    lex(text).windows(5).find_map(|window| match window {
        [key, equal, open, value, close]
            if (key.kind, equal.kind) == (T::Identifier, T::Equal)
                && (open.kind, close.kind) == (T::OpenQuote, T::CloseQuote)
                && value.kind == T::QuotedText
                && key.text(text) == name =>
        {
            Some(unescape(value.text(text)).into_owned())
        }
        _ => None,
    })
}

/// Returns the spans of everything after an equals sign or a colon, up to the end of the line or
/// the closing bracket, and of all strings, numbers and unknown tokens elsewhere.
fn native_values(tokens: &[Token]) -> Vec<Span> {
    let mut values: Vec<Span> = Vec::new();
    // Number of open brackets in the value, and whether the value has started.
    let mut value: Option<(usize, bool)> = None;
    for token in tokens {
        let kind = token.kind;
        let text = matches!(
            kind,
            T::QuotedText | T::OpenHeredoc | T::HeredocText | T::Number | T::Unknown
        );
        match value {
            Some((0, _)) if kind.ends_line() || kind == T::CloseBrace => value = None,
            Some((open, begun)) => {
                let open = open + usize::from(kind.opens());
                value = Some((open.saturating_sub(usize::from(kind.closes())), true));
                // Include whitespace between tokens, which can belong to a string with missing
                // quotes.
                match values.last_mut() {
                    Some(last) if begun => *last = last.to(token.span),
                    _ => values.push(token.span),
                }
            }
            None if matches!(kind, T::Equal | T::Colon) => value = Some((0, false)),
            None if text && !token.span.is_empty() => values.push(token.span),
            None => {}
        }
    }
    values
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Replaces each value in `text` with an asterisk.
    fn shown(text: &str) -> String {
        let mut out = text.to_owned();
        for span in native_values(&lex(text)).into_iter().rev() {
            out.replace_range(span.range(), "*");
        }
        out
    }

    #[test]
    fn finds_values_without_a_tree() {
        for (text, left) in [
            ("a = \"x\" y\nb = 1\n", "a = *\nb = *\n"),
            ("a = \"x\nb = 1\n", "a = *\nb = *\n"),
            ("a = [1,\n  x\n]\nb {\n  c = d }\n", "a = *\nb {\n  c = * }\n"),
            ("a \"x\"\n", "a \"*\"\n"),
            ("a: x\n", "a: *\n"),
            ("b \"l\" {\n  a = x # why\n", "b \"*\" {\n  a = *# why\n"),
            ("a = <<E\nx\nE\nb = )\n", "a = *\nb = *\n"),
        ] {
            let left = left.replace("*# why", "* # why");
            assert_eq!(shown(text), left, "{text}");
        }
    }

    #[test]
    fn finds_the_value_of_a_name_without_a_tree() {
        let found = |text, json| set_to(text, json, "__schema");
        assert_eq!(found("a = (\n__schema = \"x/y\"\n", false).as_deref(), Some("x/y"));
        assert_eq!(found("{\"a\": 1 2, \"__schema\": \"x\\/y\", ", true).as_deref(), Some("x/y"));
        assert_eq!(found("__schema = x\n", false), None);
    }
}
