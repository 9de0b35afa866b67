//! The value of an attribute, as far as it can be read without parsing it.

use crate::span::{Name, Span};
use crate::syntax::json::Value as JsonValue;
use crate::syntax::literal::{elements, group, quoted, span_of, trimmed, wrapped};
use crate::syntax::token::{Token, TokenKind};

/// Value of an attribute.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ValueRef<'t> {
    /// Tokens of the value, including comments around and inside it.
    Native(&'t [Token]),
    /// JSON value.
    Json(&'t JsonValue),
}

impl ValueRef<'_> {
    /// Returns the span of the value without surrounding comments.
    #[inline]
    pub(crate) fn span(self) -> Span {
        match self {
            Self::Json(value) => value.span,
            Self::Native(tokens) => span_of(tokens),
        }
    }

    /// Checks whether the value is a native string or heredoc without interpolations.
    pub(crate) fn is_plain_text(self) -> bool {
        let Self::Native(tokens) = self else { return false };
        trimmed(tokens).iter().all(|token| {
            matches!(
                token.kind,
                TokenKind::OpenQuote
                    | TokenKind::QuotedText
                    | TokenKind::CloseQuote
                    | TokenKind::OpenHeredoc
                    | TokenKind::HeredocText
                    | TokenKind::CloseHeredoc
            )
        })
    }

    /// Returns a quoted string without interpolations, or any JSON string. The span includes the quotes.
    pub(crate) fn string(self, text: &str) -> Option<Name<'_>> {
        let text = match self {
            Self::Native(tokens) => quoted(text, trimmed(tokens))?,
            Self::Json(value) => value.as_string()?.value(text),
        };
        Some(Name { text, span: self.span() })
    }

    /// Returns the elements of a list, or `None` if the value is not a list.
    pub(crate) fn elements(self, text: &str) -> Option<Vec<Self>> {
        match self {
            Self::Json(value) => Some(value.as_array()?.iter().map(Self::Json).collect()),
            Self::Native(tokens) => {
                let ranges = elements(text, tokens)?;
                Some(ranges.into_iter().map(|range| Self::Native(&tokens[range])).collect())
            }
        }
    }

    /// Returns the value without the parentheses around all of it.
    pub(crate) fn without_parentheses(self) -> Self {
        let Self::Native(tokens) = self else { return self };

        let mut tokens = trimmed(tokens);
        while let [open, inner @ .., _] = tokens
            && open.kind == TokenKind::OpenParen
            && group(tokens) == Some(tokens.len())
        {
            tokens = trimmed(inner);
        }
        Self::Native(tokens)
    }

    /// Returns the value inside of `"${…}"`, if it is a native value with such wrappers.
    #[must_use]
    pub(crate) fn unwrapped(self) -> Self {
        let Self::Native(tokens) = self else { return self };

        let mut tokens = trimmed(tokens);
        while let Some(inner) = wrapped(tokens) {
            tokens = inner;
        }
        Self::Native(tokens)
    }
}
