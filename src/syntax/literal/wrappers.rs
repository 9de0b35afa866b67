//! Wrappers and parentheses around a whole value, as in `("${(var.name)}")`.
//!
//! A *wrapper* is a quoted template that only consists of one interpolation.

use super::{group, is_trivia, trimmed, trimmed_range};
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// A wrapper or a pair of parentheses around a whole value.
#[derive(Clone, Debug)]
pub(crate) struct Layer {
    /// Whether this is a wrapper `"${…}"` instead of parentheses.
    pub(crate) is_wrapper: bool,
    /// Its range of tokens.
    pub(crate) tokens: Range<usize>,
    /// The range of tokens inside it, without comments and line breaks at either end.
    pub(crate) inside: Range<usize>,
}

/// Returns the tokens inside the interpolation if `tokens` are a quoted template that contains
/// nothing else.
pub(crate) fn wrapped(tokens: &[Token]) -> Option<&[Token]> {
    let [open, interpolation, .., close] = tokens else { return None };
    if open.kind != TokenKind::OpenQuote
        || interpolation.kind != TokenKind::OpenInterpolation
        || close.kind != TokenKind::CloseQuote
    {
        return None;
    }

    // In `"${a}${b}"`, the first interpolation ends too early.
    let interpolation_length = group(&tokens[1..])?;
    if interpolation_length + 2 != tokens.len() {
        return None;
    }
    Some(trimmed(&tokens[2..interpolation_length]))
}

/// Removes the wrappers and parentheses around a whole value. They have no meaning in the
/// attributes of Rootform files.
pub(crate) fn bare(tokens: &[Token]) -> &[Token] {
    // Most values are lists or references.
    if let Some(first) = tokens.first()
        && matches!(first.kind, TokenKind::OpenBracket | TokenKind::Identifier)
    {
        return trimmed(tokens);
    }

    match layers(tokens).pop() {
        Some(innermost) => &tokens[innermost.inside],
        None => trimmed(tokens),
    }
}

/// Returns the wrappers and parentheses around the whole value `tokens`, in any combination,
/// starting with the outermost.
pub(crate) fn layers(tokens: &[Token]) -> Vec<Layer> {
    let first_code = tokens.iter().position(|token| !is_trivia(token.kind));
    if first_code.is_none_or(|first| LayerKind::opened_by(&tokens[first..]).is_none()) {
        return Vec::new();
    }

    let closing_indexes = closing_indexes(tokens);
    let mut layers = Vec::new();
    let mut value = trimmed_range(tokens);
    while let Some(kind) = LayerKind::opened_by(&tokens[value.clone()]) {
        // In `(a) + (b)`, the first parenthesis is closed before the end of the value.
        let width = kind.delimiter_count();
        let encloses_value = (0..width)
            .all(|depth| closing_indexes[value.start + depth] == Some(value.end - 1 - depth));
        if !encloses_value {
            break;
        }

        let content_start = value.start + width;
        let code = trimmed_range(&tokens[content_start..value.end - width]);
        let inside = content_start + code.start..content_start + code.end;

        let is_wrapper = kind == LayerKind::Wrapper;
        layers.push(Layer { is_wrapper, tokens: value, inside: inside.clone() });
        value = inside;
    }
    layers
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LayerKind {
    Parentheses,
    Wrapper,
}

impl LayerKind {
    /// Returns the kind of the layer whose opening delimiters are at the start of `tokens`.
    fn opened_by(tokens: &[Token]) -> Option<Self> {
        match tokens {
            [first, ..] if first.kind == TokenKind::OpenParen => Some(Self::Parentheses),
            [first, second, ..]
                if first.kind == TokenKind::OpenQuote
                    && second.kind == TokenKind::OpenInterpolation =>
            {
                Some(Self::Wrapper)
            }
            _ => None,
        }
    }

    /// Returns the number of tokens on each side of the enclosed value.
    fn delimiter_count(self) -> usize {
        match self {
            Self::Parentheses => 1,
            Self::Wrapper => 2,
        }
    }
}

/// Returns for each token the index of the delimiter that closes it. One pass finds them for all layers, however
/// many there are.
fn closing_indexes(tokens: &[Token]) -> Vec<Option<usize>> {
    let mut closing_indexes = vec![None; tokens.len()];
    let mut open_delimiters = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        if token.kind.opens_group() {
            open_delimiters.push(index);
        } else if token.kind.closes_group() {
            let Some(opening) = open_delimiters.pop() else { break };
            closing_indexes[opening] = Some(index);
        }
    }
    closing_indexes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::span::Span;
    use crate::syntax::lexer::lex;

    #[test]
    fn finds_literals_in_wrappers_and_parentheses() {
        for (text, inner, around) in [
            ("a", "a", ""),
            ("(a)", "a", "("),
            ("( # c\n(\"${ ~ (a) }\"))", "~ (a)", "((\""),
            ("\"${(\"${a}\")}\"", "a", "\"(\""),
            ("(a) == (b)", "(a) == (b)", ""),
            ("((a) == (b))", "(a) == (b)", "("),
            ("\"${a}\" == \"${b}\"", "\"${a}\" == \"${b}\"", ""),
            ("\"${a}${b}\"", "\"${a}${b}\"", ""),
            ("\"${a} \"", "\"${a} \"", ""),
            ("(\"${a}\".b)", "\"${a}\".b", "("),
            ("([a])[0]", "([a])[0]", ""),
            ("(<<E\n(\nE\n)", "<<E\n(\nE", "("),
            ("(a", "(a", ""),
            ("((a)", "((a)", ""),
            ("()", "", "("),
            ("", "", ""),
        ] {
            let tokens = lex(text);
            let span = bare(&tokens).iter().map(|token| token.span).reduce(Span::to);
            assert_eq!(&text[span.unwrap_or_default().range()], inner, "{text}");

            let openings: String =
                layers(&tokens).iter().map(|layer| tokens[layer.tokens.start].text(text)).collect();
            assert_eq!(openings, around, "{text}");
        }
    }
}
