//! Slips in a value that HCL accepts: a misspelled optional key, and a bare word that is read as a variable.

use super::evaluate::place;
use super::types::fit::Step;
use crate::diagnostic::Diagnostic;
use crate::messages::{unknown_attribute, wrong_type};
use crate::span::Span;
use crate::syntax::document::{ValueRef, ValueTree};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::parse::key_name;
use crate::syntax::token::{Token, TokenKind};
use crate::types::{Key, Type};
use hcl_edit::expr::Expression;

/// Reports the key at a `path` in the value of the attribute `name`, which its type drops.
pub(crate) fn dropped_key(
    name: &str,
    text: &str,
    value: ValueRef<'_>,
    path: &[Key],
    suggestion: &str,
) -> Diagnostic {
    let part = place(text, value, &Step::path(path));
    let key = path
        .last()
        .and_then(|key| last_key(text, Span { start: value.span().start, end: part.start }, key));
    unknown_attribute::dropped(
        key.unwrap_or(part),
        &format!("{name}{}", Key::written(path)),
        suggestion,
        key.is_some(),
    )
}

/// Returns the span of `key`, without quotes, if the code at `span` ends with it and its separator.
fn last_key(text: &str, span: Span, key: &Key) -> Option<Span> {
    let Key::Name(name) = key else { return None };
    let source = text.get(span.range())?;

    // Both syntaxes have the same tokens here.
    let is_word = |token: &Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, TokenKind::CloseQuote | TokenKind::CloseParen)
    };
    let mut before = lex(source).into_iter().rev().filter(is_word);
    let (separator, written) = (before.next()?, before.next()?);

    let is_key = matches!(separator.kind, TokenKind::Equal | TokenKind::Colon)
        && written.text(source) == &**name;
    is_key.then(|| written.span.shifted(span.start))
}

/// Reports the names in a value that are meant as a literal of the type `target`, or as one of the `permitted` strings.
pub(super) fn bare_words(
    text: &str,
    value: ValueRef<'_>,
    target: &Type,
    permitted: &[&str],
) -> Vec<Diagnostic> {
    let span = value.span();
    let tree = if matches!(value, ValueRef::Native(_)) {
        ValueTree::of_text(&text[span.range()])
    } else {
        None
    };
    let Some(tree) = tree else { return Vec::new() };

    let mut found = Vec::new();
    let mut pending = vec![(tree.expression(), target.clone())];
    while let Some((part, target)) = pending.pop() {
        match part {
            Expression::Array(items) => {
                pending.extend(items.iter().map(|item| (item, target.element())));
            }
            Expression::Object(items) => pending.extend(items.iter().map(|(key, item)| {
                let field = key_name(key).and_then(|name| target.field(name));
                (item.expr(), field.map_or_else(|| target.element(), Type::clone))
            })),
            Expression::Variable(word) => {
                let literal = intended_literal(word, &target, permitted);
                found.extend(literal.map(|literal| {
                    wrong_type::bare_word(tree.span_of(part).shifted(span.start), word, &literal)
                }));
            }
            _ => {}
        }
    }
    found
}

fn intended_literal(word: &str, target: &Type, permitted: &[&str]) -> Option<String> {
    let same = permitted.iter().find(|text| **text == word);
    let in_other_case = || permitted.iter().find(|text| text.eq_ignore_ascii_case(word));
    if let Some(text) = same.or_else(in_other_case) {
        return Some(format!("\"{text}\""));
    }

    let literal = match (&*word.to_lowercase(), *target == Type::BOOL) {
        ("true", _) | ("yes" | "on", true) => "true",
        ("false", _) | ("no" | "off", true) => "false",
        // As a string, `None` is a usual value, as in the `SameSite` of a cookie.
        ("none", _) if *target == Type::STRING => return Some(format!("\"{word}\"")),
        ("null" | "nil" | "none", _) => "null",
        _ => return None,
    };
    Some(literal.to_owned())
}
