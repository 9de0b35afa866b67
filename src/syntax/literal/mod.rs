//! Helpers for expressions that only need tokens: values of plain strings and numbers, matching
//! brackets, and wrappers (`"${…}"`) and parentheses around values.

mod number;
mod string;
mod wrappers;

pub(crate) use number::{decimal, number_as_text};
pub(crate) use string::{quoted, unescape};
pub(crate) use wrappers::{Layer, bare, layers, wrapped};

use super::token::{Token, TokenKind};
use crate::span::Span;
use std::ops::Range;

/// Checks whether a token is insignificant inside an expression: a comment or a line break.
pub(crate) const fn is_trivia(kind: TokenKind) -> bool {
    kind.is_comment() || matches!(kind, TokenKind::Newline)
}

/// Removes comments and line breaks from both ends.
#[inline]
pub(crate) fn trimmed(tokens: &[Token]) -> &[Token] {
    &tokens[trimmed_range(tokens)]
}

/// Returns the range of the tokens without comments and line breaks at either end.
#[inline]
fn trimmed_range(tokens: &[Token]) -> Range<usize> {
    let is_code = |token: &Token| !is_trivia(token.kind);
    let start = tokens.iter().position(is_code).unwrap_or(tokens.len());
    let end = tokens.iter().rposition(is_code).map_or(start, |last| last + 1);
    start..end
}

/// Returns the span of the tokens, without comments and line breaks at either end.
#[inline]
pub(crate) fn span_of(tokens: &[Token]) -> Span {
    match trimmed(tokens) {
        [first, .., last] => first.span.to(last.span),
        [token] => token.span,
        [] => Span::default(),
    }
}

/// Checks whether `tokens` are a number, a Boolean, `null`, or a quoted string without interpolations.
pub(crate) fn is_literal(text: &str, tokens: &[Token]) -> bool {
    match tokens {
        [word] if word.kind == TokenKind::Identifier => {
            matches!(word.text(text), "true" | "false" | "null")
        }
        [number] => number.kind == TokenKind::Number,
        [sign, number] if sign.kind == TokenKind::Minus => number.kind == TokenKind::Number,
        _ => quoted(text, tokens).is_some(),
    }
}

pub(crate) fn is_single_digit(source: &str) -> bool {
    matches!(source.as_bytes(), [b'0'..=b'9'])
}

/// Returns the number of tokens in the bracket pair or template at the start of `tokens`, including
/// the delimiters.
pub(crate) fn group(tokens: &[Token]) -> Option<usize> {
    let mut depth = 0_usize;
    for (index, token) in tokens.iter().enumerate() {
        if token.kind.opens_group() {
            depth += 1;
        } else if token.kind.closes_group() {
            depth = depth.checked_sub(1)?;
        }

        if depth == 0 {
            return Some(index + 1);
        }
    }
    None
}

/// Returns the ranges of tokens of the elements if `tokens` are a list, possibly in wrappers and
/// parentheses. Returns `None` for anything else, such as a `for` expression. `text` must be the
/// text that was lexed.
pub(crate) fn elements(text: &str, tokens: &[Token]) -> Option<Vec<Range<usize>>> {
    let list = bare(tokens);
    let [open, inside @ .., _] = list else { return None };

    // `[a][0]` also starts and ends with a bracket.
    if open.kind != TokenKind::OpenBracket || group(list) != Some(list.len()) {
        return None;
    }
    if let Some(first) = trimmed(inside).first()
        && first.kind == TokenKind::Identifier
        && first.text(text) == "for"
    {
        return None;
    }

    let inside_start = tokens.partition_point(|token| token.span.start <= open.span.start);
    let mut ranges = Vec::with_capacity(4);
    let mut start = 0;
    while start < inside.len() {
        let mut end = start;
        while inside.get(end).is_some_and(|token| token.kind != TokenKind::Comma) {
            end += group(&inside[end..]).unwrap_or(1);
        }

        // Only comments and line breaks follow a trailing comma.
        if !trimmed(&inside[start..end]).is_empty() {
            ranges.push(inside_start + start..inside_start + end);
        }
        start = end + 1;
    }
    Some(ranges)
}

/// Checks whether `tokens` contain a line break that is only valid if there are parentheses around
/// them: outside of all brackets and templates, or in a splat `[*]` that is not inside other
/// brackets.
pub(crate) fn breaks_line(tokens: &[Token]) -> bool {
    let mut depth = 0;
    for (index, token) in tokens.iter().enumerate() {
        depth += token.kind.nesting();
        if depth == 0 && token.kind.ends_line() {
            return true;
        }
        if depth == 1 && token.kind == TokenKind::Star && is_multiline_splat(tokens, index) {
            return true;
        }
    }
    false
}

/// Checks whether the token at index `star` is part of a splat `[*]` that contains a line break.
fn is_multiline_splat(tokens: &[Token], star: usize) -> bool {
    let is_code = |token: &Token| !is_trivia(token.kind);
    let Some(open) = tokens[..star].iter().rposition(is_code) else { return false };
    let Some(trivia_after) = tokens[star + 1..].iter().position(is_code) else { return false };
    let close = star + 1 + trivia_after;

    tokens[open].kind == TokenKind::OpenBracket
        && tokens[close].kind == TokenKind::CloseBracket
        && tokens[open..close].iter().any(|token| token.kind.ends_line())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

    #[test]
    fn finds_line_breaks_outside_brackets() {
        for (text, breaks) in [
            ("a\n+ b", true),
            ("f(a,\n b)[\n0]", false),
            ("a[0 # c\n* 2]", false),
            ("a[*]", false),
            ("a[\n*]", true),
            ("a[* # c\n]", true),
            ("f(a[\n*])", false),
            ("(a[\n*]\n)", false),
            ("<<E\nx\nE", false),
            ("<<E\nx\nE\n + 1", true),
            ("\"${a\n}\"", false),
        ] {
            assert_eq!(breaks_line(&lex(text)), breaks, "{text}");
        }
    }

    #[test]
    fn elements_are_separated_by_commas() {
        for (text, expected) in [
            ("[]", Some(vec![])),
            (
                "/* x */ [ # c\n a.b, f(x, y),\n \"${[1, 2]}\",\n]",
                Some(vec!["a.b", "f(x, y)", "\"${[1, 2]}\""]),
            ),
            ("( # c\n\"${([a,\n b])}\")", Some(vec!["a", "b"])),
            ("a", None),
            ("[a][0]", None),
            ("([a])[0]", None),
            ("[a", None),
            ("", None),
            ("[ for x in y : x]", None),
        ] {
            let tokens = lex(text);
            let source = |range: Range<usize>| &text[span_of(&tokens[range]).range()];
            let sources =
                elements(text, &tokens).map(|ranges| ranges.into_iter().map(source).collect());
            assert_eq!(sources, expected, "{text}");
        }
    }
}
