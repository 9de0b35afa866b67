//! Recognizes the keys of objects that can be compared with each other, and passes them to the events.

use super::{Events, SyntaxChecker};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

impl<E: Events> SyntaxChecker<'_, E> {
    /// Calls [`Events::object_key`] if the key at `start` is a name, a number or a plain string,
    /// with or without parentheses: `a`, `1`, `"a"`, `(("a"))`.
    pub(super) fn emit_literal_key(&mut self, start: usize) {
        let literal_start = if self.kind_at(start) == Some(TokenKind::OpenParen) {
            self.position_after(start, |kind| kind == TokenKind::OpenParen || is_trivia(kind))
        } else {
            start
        };
        let Some(literal_end) = self.literal_end(literal_start) else { return };

        // Each `(` before the literal has to be closed right after the literal.
        let mut end = literal_end;
        for position in start..literal_start {
            if self.kind_at(position) == Some(TokenKind::OpenParen) {
                let close = self.position_after(end, is_trivia);
                if self.kind_at(close) != Some(TokenKind::CloseParen) {
                    return;
                }
                end = close + 1;
            }
        }

        // In `a.b = 1`, the literal is only the start of the key.
        let separator = self.position_after(end, |kind| kind == TokenKind::BlockComment);
        if matches!(self.kind_at(separator), Some(TokenKind::Equal | TokenKind::Colon)) {
            self.events.object_key(start..end, literal_start..literal_end);
        }
    }

    /// Returns the position after the name, the number or the plain string at `start`.
    #[inline]
    fn literal_end(&self, start: usize) -> Option<usize> {
        match (self.kind_at(start)?, self.kind_at(start + 1), self.kind_at(start + 2)) {
            (TokenKind::Identifier | TokenKind::Number, ..) => Some(start + 1),
            (TokenKind::OpenQuote, Some(TokenKind::CloseQuote), _) => Some(start + 2),
            (TokenKind::OpenQuote, Some(TokenKind::QuotedText), Some(TokenKind::CloseQuote)) => {
                Some(start + 3)
            }
            _ => None,
        }
    }

    /// Calls [`Events::computed_key`] if the key at `start` has a reference, and no call or
    /// operator: `(var.team)`, `"${var.team}-id"`.
    pub(super) fn emit_computed_key(&mut self, start: usize) {
        let mut has_reference = false;
        for (position, token) in self.tokens.iter().enumerate().skip(start) {
            match token.kind {
                TokenKind::Identifier if position > start => {
                    has_reference |= !matches!(token.text(self.text), "true" | "false");
                }
                // A later parenthesis may belong to a call.
                TokenKind::OpenParen if position == start => {}
                TokenKind::Equal | TokenKind::Colon if has_reference => {
                    self.events.computed_key(start..position);
                    return;
                }
                TokenKind::OpenQuote
                | TokenKind::QuotedText
                | TokenKind::CloseQuote
                | TokenKind::OpenInterpolation
                | TokenKind::CloseSequence
                | TokenKind::Dot
                | TokenKind::Number
                | TokenKind::OpenBracket
                | TokenKind::CloseBracket
                | TokenKind::CloseParen => {}
                _ => return,
            }
        }
    }
}
