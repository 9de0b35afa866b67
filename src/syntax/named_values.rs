//! The values that follow certain names, in native syntax or JSON, with or without syntax errors.

use super::lexer::lex;
use super::literal::{is_trivia, span_of};
use super::misquoted::{QUOTES, lone_words, loop_variables, possible_values};
use super::token::{Token, TokenKind};
use crate::span::Span;
use std::cell::LazyCell;

/// A value after `name =`, `"name" =` or `"name":`, at any depth.
pub(crate) struct NamedValue<'t> {
    pub(crate) name: &'t str,
    pub(crate) span: Span,
    /// Whether it [may reveal the value](may_reveal_value), instead of only referring to other values.
    pub(crate) is_revealing: bool,
}

/// Returns the values in `text` whose names `is_wanted` accepts, in order. Such a value is not searched
/// for further names.
pub(crate) fn named_values(text: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<NamedValue<'_>> {
    let tokens = lex(text);
    let loop_variables = LazyCell::new(|| loop_variables(&tokens, text));

    let mut values = Vec::new();
    let mut position = 0;
    while let Some(token) = tokens.get(position) {
        position += 1;
        if !matches!(token.kind, TokenKind::Equal | TokenKind::Colon) {
            continue;
        }

        let Some(name) = name_at_end(&tokens[..position - 1], text) else { continue };
        if !is_wanted(name) {
            continue;
        }

        position += tokens[position..].iter().take_while(|token| is_trivia(token.kind)).count();
        let value = value_at_start(&tokens[position..]);
        position += value.len();
        let Some(last) = value.last() else { continue };

        // In a URL without quotes, the `//` starts a comment.
        let rest_of_url = tokens
            .get(position)
            .filter(|next| last.kind == TokenKind::Colon && next.kind.is_comment());
        let span = span_of(value).to(rest_of_url.unwrap_or(last).span);

        // { for name, key in var.keys : name => { password = key } }
        let is_loop_variable = value.len() == 1 && loop_variables.contains(last.text(text));
        values.push(NamedValue {
            name,
            span,
            is_revealing: !is_loop_variable && may_reveal_value(value, text),
        });
    }
    values
}

/// Returns the spans of the revealing [`named_values`] in a `text` with syntax errors, including the parts that wrong
/// quotes have cut off. The spans can overlap.
pub(crate) fn revealing_values_in_broken(
    text: &str,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<Span> {
    let values = named_values(text, is_wanted).into_iter().filter(|value| value.is_revealing);
    values.map(|value| value.span).chain(possible_values(text, is_wanted)).collect()
}

/// Returns the first argument of each call of `function` in `text`, if it may reveal a value.
pub(crate) fn literal_arguments(text: &str, function: &str) -> Vec<Span> {
    if !may_call(text, function) {
        return Vec::new();
    }

    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));

    let mut arguments = Vec::new();
    let mut rest = &tokens[..];
    while let [name, open, inside @ ..] = rest {
        if open.kind != TokenKind::OpenParen || name.text(text) != function {
            rest = &rest[1..];
            continue;
        }

        let argument = value_at_start(inside);
        if may_reveal_value(argument, text) {
            arguments.push(span_of(argument));
        }
        rest = &inside[argument.len()..];
    }
    arguments
}

/// Checks whether the name of `function` occurs before a `(` or a comment. This search only saves
/// lexing the texts that cannot call the function.
fn may_call(text: &str, function: &str) -> bool {
    memchr::memmem::find_iter(text.as_bytes(), function)
        .any(|start| text[start + function.len()..].trim_start().starts_with(['(', '/', '#']))
}

/// Checks whether the object keys at two spans have the same value, apart from layout and comments.
pub(crate) fn have_same_value(keys: [Span; 2], tokens: &[Token], text: &str) -> bool {
    let [first, second] = keys.map(|key| {
        let after_key = &tokens[tokens.partition_point(|token| token.span.start < key.end)..];
        let is_separator = |token: &&Token| {
            is_trivia(token.kind) || matches!(token.kind, TokenKind::Equal | TokenKind::Colon)
        };
        let value = value_at_start(&after_key[after_key.iter().take_while(is_separator).count()..]);
        value.iter().filter(|token| !is_trivia(token.kind)).map(|token| token.text(text))
    });
    first.eq(second)
}

/// Returns the keys of the objects in a value, at any depth.
pub(crate) fn names_in<'t>(value: &[Token], text: &'t str) -> impl Iterator<Item = &'t str> {
    let separators = (0..value.len()).filter(|&index| value[index].kind == TokenKind::Equal);
    separators.filter_map(|separator| name_at_end(&value[..separator], text))
}

/// Checks whether the tokens of a value include a number or a string, even one with wrong or missing quotes.
pub(crate) fn may_reveal_value(value: &[Token], text: &str) -> bool {
    use TokenKind::{HeredocText, Number, QuotedText, Unknown};

    let is_literal = |token: &Token| match token.kind {
        QuotedText | HeredocText | Number => true,
        Unknown => token.text(text).contains(QUOTES),
        _ => false,
    };
    value.iter().any(is_literal) || !lone_words(value, text).is_empty()
}

/// Returns the name in `name` or `"name"`, if the tokens end with one of these forms.
fn name_at_end<'t>(tokens: &[Token], text: &'t str) -> Option<&'t str> {
    match tokens {
        [.., name] if name.kind == TokenKind::Identifier => Some(name.text(text)),
        [.., name, quote] if quote.kind == TokenKind::CloseQuote => Some(name.text(text)),
        _ => None,
    }
}

/// Returns the tokens up to the first comma, line break or closing bracket that is outside of brackets.
pub(crate) fn value_at_start(tokens: &[Token]) -> &[Token] {
    let mut depth = 0;
    for (position, token) in tokens.iter().enumerate() {
        let kind = token.kind;
        if depth == 0 && (kind == TokenKind::Comma || kind.ends_line() || kind.closes()) {
            return &tokens[..position];
        }
        depth += kind.nesting();
    }
    tokens
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_end_at_separators_outside_of_brackets() {
        for (text, expected) in [
            ("a = 1\nkey = \"x, y\" # note\nb = 2", "\"x, y\""),
            ("a = { key = [1,\n2], b = 3 }", "[1,\n2]"),
            ("{\"key\":\n  {\"key\": 1}}", "{\"key\": 1}"),
            ("key = <<E\nx\nE\nb = 2\n", "<<E\nx\nE"),
            ("key = [1,\nb = 2", "[1,\nb = 2"),
        ] {
            let values = named_values(text, |name| name == "key");
            let sources: Vec<_> = values.iter().map(|value| &text[value.span.range()]).collect();
            assert_eq!(sources, [expected]);
        }
    }
}
