//! Recognizes the indexes that can make code fail, from its tokens.
//!
//! A list such as `[1, 2]` starts like an index and is taken for one. That only costs an evaluation.

use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};

/// The tokens of a piece of code. Code in JSON has none.
#[derive(Clone, Copy, Default)]
pub(super) struct IndexScanner<'a> {
    text: &'a str,
    tokens: &'a [Token],
}

impl<'a> IndexScanner<'a> {
    pub(super) fn new(document: Document<'a>, code: Span) -> Self {
        let Document::Native { text, tokens, .. } = document else { return Self::default() };

        let start = tokens.partition_point(|token| token.span.start < code.start);
        let count = tokens[start..].partition_point(|token| token.span.end <= code.end);
        Self { text, tokens: &tokens[start..start + count] }
    }

    /// Checks for an index after the first, such as `[1]`.
    pub(super) fn has_later_index(self) -> bool {
        self.tokens_after_brackets()
            .any(|token| token.kind == TokenKind::Number && !token.text(self.text).starts_with('0'))
    }

    /// Checks for an index that starts with a variable, such as `[var.zone]`.
    pub(super) fn has_variable_index(self) -> bool {
        self.tokens_after_brackets().any(|token| token.text(self.text) == "var")
    }

    /// Checks whether the code ends with `[0]`.
    pub(super) fn ends_with_first_index(self) -> bool {
        let [.., open, index, close] = self.tokens else { return false };
        open.kind == TokenKind::OpenBracket
            && index.text(self.text) == "0"
            && close.kind == TokenKind::CloseBracket
    }

    fn tokens_after_brackets(self) -> impl Iterator<Item = &'a Token> {
        self.tokens
            .array_windows()
            .filter(|[token, _]| token.kind == TokenKind::OpenBracket)
            .map(|[_, next]| next)
    }
}
