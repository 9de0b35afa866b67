//! The text of quoted templates, and the starts of the sequences `${…}` and `%{…}` in any template.

use super::{Lexer, LexerMode};
use crate::syntax::byte_scan;
use crate::syntax::token::TokenKind;
use memchr::{memchr, memchr2};
use std::mem;

impl Lexer<'_> {
    /// Lexes the text of a quoted template, and the `${`, `%{` or `"` after that text.
    pub(super) fn lex_quoted_text(&mut self) {
        let mut end = self.offset;
        let is_closed = loop {
            match self.bytes.get(end) {
                None => break false,
                Some(b'"') => break true,
                Some(b'\\') => end = self.escape_end(end),
                Some(b'$' | b'%') => {
                    if let Some(kind) = self.sequence_at(end) {
                        self.emit_text(TokenKind::QuotedText, end);
                        self.open_sequence(kind);
                        return;
                    }
                    end += self.literal_sign_length(end);
                }
                Some(b'\n') if !self.is_closed_on_next_line(end) => break false,
                Some(_) => end = byte_scan::quoted_text_end(self.bytes, end + 1),
            }
        };

        self.emit_text(TokenKind::QuotedText, end);
        self.modes.pop();
        if is_closed {
            self.emit(TokenKind::CloseQuote, 1);
        }
    }

    /// Returns the end of the character that a backslash escapes. That character neither closes the
    /// string nor starts a sequence. A line break cannot be escaped.
    fn escape_end(&self, backslash: usize) -> usize {
        let mut end = match self.bytes.get(backslash + 1) {
            None | Some(b'\n') => backslash + 1,
            Some(_) => backslash + 2,
        };
        while !self.text.is_char_boundary(end) {
            end += 1;
        }
        end
    }

    /// Checks whether the line after `line_break` closes an open string, which it does if it has an
    /// odd number of quotes.
    fn is_closed_on_next_line(&self, line_break: usize) -> bool {
        let following = &self.bytes[line_break + 1..];
        let line_length = memchr(b'\n', following).unwrap_or(following.len());

        let mut quote_count = 0_usize;
        let mut rest = &following[..line_length];
        while let Some(position) = memchr2(b'"', b'\\', rest) {
            if rest[position] == b'"' {
                quote_count += 1;
                rest = &rest[position + 1..];
            } else {
                rest = rest.get(position + 2..).unwrap_or_default();
            }
        }
        quote_count % 2 == 1
    }

    /// Returns the kind of the `${` or `%{` at `offset`, if there is one.
    pub(super) fn sequence_at(&self, offset: usize) -> Option<TokenKind> {
        match &self.bytes[offset..] {
            [b'$', b'{', ..] => Some(TokenKind::OpenInterpolation),
            [b'%', b'{', ..] => Some(TokenKind::OpenDirective),
            _ => None,
        }
    }

    /// Returns the number of bytes to skip at a `$` or `%` that does not start a sequence. The
    /// escapes `$${` and `%%{` are skipped as a whole.
    pub(super) fn literal_sign_length(&self, offset: usize) -> usize {
        match &self.bytes[offset..] {
            [b'$', b'$', b'{', ..] | [b'%', b'%', b'{', ..] => 3,
            _ => 1,
        }
    }

    /// Lexes the `${` or `%{` at the current offset with its optional `~`, and enters the sequence.
    pub(super) fn open_sequence(&mut self, kind: TokenKind) {
        let length = if self.peek(2) == b'~' { 3 } else { 2 };
        self.emit(kind, length);

        let outer_braces = mem::take(&mut self.open_braces);
        self.modes.push(LexerMode::Sequence { outer_braces });
    }

    /// Emits the template text up to `end`, unless it is empty.
    pub(super) fn emit_text(&mut self, kind: TokenKind, end: usize) {
        if end > self.offset {
            self.emit_until(kind, end);
        }
    }
}
