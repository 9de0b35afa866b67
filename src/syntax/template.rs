//! Strings of JSON files, which HCL reads as templates.

use super::lexer::lex;
use super::token::{Token, TokenKind};
use crate::span::Span;
use std::ops::Range;

/// Value of a JSON string as a heredoc in native syntax. The template in a heredoc has no escapes
/// of its own either.
pub struct JsonTemplate {
    /// The heredoc.
    pub text: String,
    /// Its tokens.
    pub tokens: Vec<Token>,
    /// Start of the template in `text`.
    start: usize,
}

/// Checks whether the content of a JSON string can have interpolations or directives.
pub(crate) fn is_template(content: &str) -> bool {
    content.contains("${") || content.contains("%{")
}

/// Reason why a template is not a single interpolation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WrapperFault {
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
    pub fn of(value: &str) -> Self {
        let mut marker = "END".to_owned();
        while value.contains(&marker) {
            marker.push('_');
        }
        let text = format!("<<{marker}\n{value}\n{marker}\n");
        Self { tokens: lex(&text), text, start: marker.len() + 3 }
    }

    /// Returns the range of bytes in the value of the string that corresponds to `part` of the
    /// heredoc.
    pub fn range(&self, part: Span) -> Range<usize> {
        let end = self.text.len() - self.start - 1;
        let back = |at: u32| (at as usize).saturating_sub(self.start).min(end);
        back(part.start)..back(part.end)
    }

    /// Returns the tokens of the expression if the template is a single interpolation.
    pub fn interpolation(&self) -> Result<&[Token], WrapperFault> {
        use TokenKind::{CloseSequence, LineComment, OpenDirective, OpenInterpolation};
        let template = self.tokens.get(1..).unwrap_or_default();
        let has = |kind| template.iter().any(|token| token.kind == kind);
        if template.first().is_none_or(|token| token.kind != OpenInterpolation) {
            return Err(match (has(OpenDirective), has(OpenInterpolation)) {
                (true, _) => WrapperFault::Directive,
                (false, true) => WrapperFault::Before,
                (false, false) => WrapperFault::Plain,
            });
        }

        let mut depth = 0_usize;
        let close = template.iter().position(|token| {
            depth += usize::from(matches!(token.kind, OpenInterpolation | OpenDirective));
            depth -= usize::from(token.kind == CloseSequence);
            depth == 0
        });

        match close {
            // The text of a heredoc always ends with a line break.
            Some(close)
                if template[close].span.end as usize == self.text.len() - self.start + 1 =>
            {
                Ok(&template[1..close])
            }
            Some(_) => Err(WrapperFault::After),
            None if has(LineComment) => Err(WrapperFault::Comment),
            None => Err(WrapperFault::Unclosed),
        }
    }
}
