//! Strings of JSON files, which HCL reads as templates.

use super::lexer::lex;
use super::token::{Token, TokenKind};
use crate::span::Span;
use std::ops::Range;

/// Checks whether the content of a JSON string can have interpolations or directives.
pub(crate) fn is_template(content: &str) -> bool {
    content.contains("${") || content.contains("%{")
}

/// Value of a JSON string as a heredoc in native syntax. The template in a heredoc has no escapes
/// of its own either.
pub(crate) struct JsonTemplate {
    /// The heredoc.
    pub(crate) text: String,
    /// Its tokens.
    pub(crate) tokens: Vec<Token>,
    /// Start of the template in `text`.
    start: usize,
    /// End of the template in `text`, before the line break that the heredoc adds.
    end: usize,
}

/// Reason why a template is not a single interpolation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WrapperFault {
    /// There is no `${`.
    Plain,
    /// There is text before the `${`.
    Before,
    /// There is text after the `}`.
    After,
    /// The `}` is missing.
    Unclosed,
    /// The `}` is missing because it is in a comment.
    Comment,
    /// There is a `%{`.
    Directive,
}

impl JsonTemplate {
    /// Creates the template for a JSON string with this value.
    pub(crate) fn of(value: &str) -> Self {
        let mut marker = "END".to_owned();
        while value.contains(&marker) {
            marker.push('_');
        }

        let text = ["<<", &marker, "\n", value, "\n", &marker, "\n"].concat();
        let start = "<<".len() + marker.len() + "\n".len();
        Self { tokens: lex(&text), text, start, end: start + value.len() }
    }

    /// Returns the range of bytes in the value of the string that corresponds to `part` of the
    /// heredoc.
    pub(crate) fn range(&self, part: Span) -> Range<usize> {
        let limit = self.text.len() - self.start - 1;
        let in_value = |offset: u32| (offset as usize).saturating_sub(self.start).min(limit);
        in_value(part.start)..in_value(part.end)
    }

    /// Returns the tokens of the expression if the template is a single interpolation.
    pub(crate) fn interpolation(&self) -> Result<&[Token], WrapperFault> {
        // The first token is the opening line of the heredoc.
        let template = self.tokens.get(1..).unwrap_or_default();
        let contains = |kind| template.iter().any(|token| token.kind == kind);

        if template.first().is_none_or(|token| token.kind != TokenKind::OpenInterpolation) {
            return Err(if contains(TokenKind::OpenDirective) {
                WrapperFault::Directive
            } else if contains(TokenKind::OpenInterpolation) {
                WrapperFault::Before
            } else {
                WrapperFault::Plain
            });
        }

        match sequence_end(template) {
            Some(close) if template[close].span.end as usize == self.end => Ok(&template[1..close]),
            Some(_) => Err(WrapperFault::After),
            None if contains(TokenKind::LineComment) => Err(WrapperFault::Comment),
            None => Err(WrapperFault::Unclosed),
        }
    }
}

/// Returns the index of the `}` that closes the sequence at the start of `tokens`.
fn sequence_end(tokens: &[Token]) -> Option<usize> {
    let mut depth = 0_usize;
    for (index, token) in tokens.iter().enumerate() {
        match token.kind {
            TokenKind::OpenInterpolation | TokenKind::OpenDirective => depth += 1,
            TokenKind::CloseSequence if depth == 1 => return Some(index),
            TokenKind::CloseSequence => depth -= 1,
            _ => {}
        }
    }
    None
}
