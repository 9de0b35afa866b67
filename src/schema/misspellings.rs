//! Mistakes in a value that HCL accepts: a misspelled optional key, which the conversion drops, and
//! a bare word, which is read as a variable.
//!
//! ```hcl
//! retry   = { atempts = 3 }
//! enabled = yes
//! ```

use super::evaluate::place;
use super::types::fit::Step;
use crate::diagnostic::Diagnostic;
use crate::messages::{unknown_attribute, wrong_type};
use crate::semantic::types::{PathKey, Type};
use crate::span::Span;
use crate::syntax::document::{ValueRef, ValueTree};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::parse::key_name;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::{Expression, ObjectKey};

/// Reports the key at a `path` in the value of the attribute `name`, which its type drops.
pub(crate) fn dropped_key(
    name: &str,
    text: &str,
    value: ValueRef<'_>,
    path: &[PathKey],
    suggestion: &str,
) -> Diagnostic {
    let full_name = format!("{name}{}", PathKey::format_path(path));
    let part = place(text, value, &Step::path(path));

    let before_part = Span { start: value.span().start, end: part.start };
    let key_span = path.last().and_then(|key| find_trailing_key(text, before_part, key));

    match key_span {
        Some(key) => unknown_attribute::dropped_name(key, &full_name, suggestion),
        None => unknown_attribute::dropped_in_value(part, &full_name, suggestion),
    }
}

/// Returns the span of `key`, without quotes, if the code at `span` ends with `key =` or `"key":`.
fn find_trailing_key(text: &str, span: Span, key: &PathKey) -> Option<Span> {
    let PathKey::Name(name) = key else { return None };
    let source = text.get(span.range())?;

    // Both syntaxes have the same tokens here.
    let is_significant = |token: &Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, TokenKind::CloseQuote | TokenKind::CloseParen)
    };
    let mut tokens_from_end = lex(source).into_iter().rev().filter(is_significant);

    let separator = tokens_from_end.next()?;
    if !matches!(separator.kind, TokenKind::Equal | TokenKind::Colon) {
        return None;
    }

    let key_token = tokens_from_end.next()?;
    if key_token.text(source) != &**name {
        return None;
    }
    Some(key_token.span.shifted(span.start))
}

/// Reports the names in a value that are meant as a literal of the type `target`, or as one of the `permitted` strings.
pub(super) fn bare_words(
    text: &str,
    value: ValueRef<'_>,
    target: &Type,
    permitted: &[&str],
) -> Vec<Diagnostic> {
    if matches!(value, ValueRef::Json(_)) {
        return Vec::new();
    }
    let value_span = value.span();
    let Some(tree) = ValueTree::of_text(&text[value_span.range()]) else { return Vec::new() };

    let mut diagnostics = Vec::new();
    let mut pending = vec![(tree.expression(), target.clone())];
    while let Some((part, part_type)) = pending.pop() {
        match part {
            Expression::Array(elements) => {
                pending.extend(elements.iter().map(|element| (element, part_type.element())));
            }
            Expression::Object(entries) => {
                for (key, entry) in entries {
                    pending.push((entry.expr(), type_of_entry(&part_type, key)));
                }
            }
            Expression::Variable(word) => {
                if let Some(literal) = intended_literal(word, &part_type, permitted) {
                    let span = tree.span_of(part).shifted(value_span.start);
                    diagnostics.push(wrong_type::bare_word(span, word, &literal));
                }
            }
            _ => {}
        }
    }
    diagnostics
}

/// Returns the type that an object type or a map type requires for the value at `key`.
fn type_of_entry(container: &Type, key: &ObjectKey) -> Type {
    match key_name(key).and_then(|name| container.field(name)) {
        Some(field_type) => field_type.clone(),
        None => container.element(),
    }
}

/// Returns the literal that a bare word probably stands for, such as `true` for `yes`.
fn intended_literal(word: &str, target: &Type, permitted: &[&str]) -> Option<String> {
    if permitted.contains(&word) {
        return Some(format!("\"{word}\""));
    }
    if let Some(string) = permitted.iter().find(|string| string.eq_ignore_ascii_case(word)) {
        return Some(format!("\"{string}\""));
    }

    let literal = match word.to_lowercase().as_str() {
        "true" => "true",
        "false" => "false",
        "yes" | "on" if *target == Type::BOOL => "true",
        "no" | "off" if *target == Type::BOOL => "false",
        // As a string, `None` is a usual value, as in the `SameSite` of a cookie.
        "none" if *target == Type::STRING => return Some(format!("\"{word}\"")),
        "null" | "nil" | "none" => "null",
        _ => return None,
    };
    Some(literal.to_owned())
}
