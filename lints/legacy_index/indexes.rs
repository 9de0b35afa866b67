//! Finds indexes such as `.0` among tokens, and rewrites them as `[0]`.

use super::NAME;
use super::splats::{follows_splat, rewrite_as_full_splat};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// Checks the `tokens` of `text`. `span_in_file` converts a span in `text`, which can be a decoded JSON string.
pub(super) fn check(
    text: &str,
    tokens: &[Token],
    span_in_file: &impl Fn(Span) -> Span,
    out: &mut Vec<Diagnostic>,
) {
    let mut position = 0;
    while let Some(distance) = tokens[position..].iter().position(|token| token.kind == T::Dot) {
        let dot = position + distance;
        match LegacyIndexes::starting_at(dot, text, tokens) {
            Some(indexes) => {
                position = indexes.range.end;
                out.push(indexes.into_diagnostic(text, tokens, span_in_file));
            }
            None => position = dot + 1,
        }
    }
}

/// Adjacent indexes in the old syntax, which get one diagnostic.
struct LegacyIndexes {
    /// The positions of their tokens.
    range: Range<usize>,
    /// The indexes without spaces and comments, such as `.0`.
    with_dots: String,
    /// The replacement, such as `[0]`.
    in_brackets: String,
}

impl LegacyIndexes {
    /// Reads the indexes that start with the token at `start`, if there are any.
    fn starting_at(start: usize, text: &str, tokens: &[Token]) -> Option<Self> {
        let mut with_dots = String::new();
        let mut in_brackets = String::new();
        let mut end = start;

        while let Some(number) = number_after_dot(tokens, end) {
            // `.0.1` is lexed as a dot and the number `0.1`, which is a different error.
            let digits = tokens[number].text(text);
            if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
                break;
            }

            with_dots.extend([".", digits]);
            in_brackets.extend(["[", digits, "]"]);
            end = number + 1;
        }

        if end == start {
            return None;
        }
        Some(Self { range: start..end, with_dots, in_brackets })
    }

    fn into_diagnostic(
        self,
        text: &str,
        tokens: &[Token],
        span_in_file: &impl Fn(Span) -> Span,
    ) -> Diagnostic {
        let Self { range, with_dots, in_brackets } = self;
        let dot = range.start;
        let mut span = tokens[dot].span.to(tokens[range.end - 1].span);

        let message = format!("legacy index syntax `{with_dots}`");
        let diagnostic = Diagnostic::new(NAME, span_in_file(span), message);

        // `a.*.b.0` has to become `a[*].b[0]`.
        if follows_splat(tokens, dot) {
            let Some(mut edit) = rewrite_as_full_splat(text, tokens, dot) else {
                return diagnostic.help(
                    "use `[*]` and brackets, and add parentheses before indexing the result: \
                     `a.*.b.0[1]` becomes `(a[*].b[0])[1]`",
                );
            };
            edit.span = span_in_file(edit.span);
            let title = "write the index in brackets and replace `.*` with `[*]`";
            return diagnostic.fix(Fix::safe(title, [edit]));
        }

        // `a./* first */0` becomes `a[/* first */0]`.
        let title = format!("replace it with `{in_brackets}`");
        if tokens[range.clone()].iter().any(|token| token.kind.is_comment()) {
            let edits = tokens[range].iter().filter_map(|token| {
                let replacement = match token.kind {
                    T::Dot => "[".to_owned(),
                    T::Number => format!("{}]", token.text(text)),
                    _ => return None,
                };
                Some(Edit::replace(span_in_file(token.span), replacement))
            });
            return diagnostic.fix(Fix::safe(title, edits.collect::<Vec<_>>()));
        }

        // `a .0` becomes `a[0]`, without the space.
        if let Some(previous) = tokens[..dot].last()
            && !is_trivia(previous.kind)
        {
            span.start = previous.span.end;
        }
        diagnostic.fix(Fix::safe(title, [Edit::replace(span_in_file(span), in_brackets)]))
    }
}

/// Returns the position of the number that follows the token at `dot`, if that token is a dot.
fn number_after_dot(tokens: &[Token], dot: usize) -> Option<usize> {
    if tokens.get(dot)?.kind != T::Dot {
        return None;
    }

    let next = (dot + 1..tokens.len()).find(|&position| !is_trivia(tokens[position].kind))?;
    (tokens[next].kind == T::Number).then_some(next)
}
