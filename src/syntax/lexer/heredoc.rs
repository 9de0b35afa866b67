//! Heredocs: the opening line, the text, and the closing line.

use super::classes::identifier_end;
use super::{Lexer, Mode};
use crate::span::Span;
use crate::syntax::byte_scan;
use crate::syntax::token::TokenKind;
use memchr::{memchr, memchr3};

impl Lexer<'_> {
    /// Lexes a `<<`. `<<EOT` and `<<-EOT` with a line break start a heredoc, anything else is two
    /// operators.
    pub(super) fn heredoc_or_less(&mut self) {
        let dash = usize::from(self.peek(2) == b'-');
        let marker = self.at + 2 + dash;
        let end = identifier_end(self.text, marker);
        let line_break = match &self.bytes[end..] {
            [b'\n', ..] => 1,
            [b'\r', b'\n', ..] => 2,
            _ => 0,
        };
        if end == marker || line_break == 0 {
            return self.emit_bytes(TokenKind::Less, 1);
        }

        self.modes.push(Mode::Heredoc(Span::new(marker, end)));
        self.emit(TokenKind::OpenHeredoc, end + line_break);
    }

    /// Lexes the text of a heredoc up to the next sequence or its closing line, and the token
    /// there.
    pub(super) fn heredoc(&mut self, marker: Span) {
        let mut end = self.at;
        loop {
            if self.bytes[end - 1] == b'\n'
                && let Some(close) = self.heredoc_close(marker, end)
            {
                self.text_before(TokenKind::HeredocText, end);
                self.modes.pop();
                return self.emit(TokenKind::CloseHeredoc, close);
            }

            let Some(n) = memchr3(b'\n', b'$', b'%', &self.bytes[end..]) else {
                return self.emit(TokenKind::HeredocText, self.bytes.len());
            };
            end += n;
            if self.bytes[end] == b'\n' {
                end += 1;
                if end == self.bytes.len() {
                    return self.emit(TokenKind::HeredocText, end);
                }
            } else if let Some(kind) = self.sequence_at(end) {
                self.text_before(TokenKind::HeredocText, end);
                return self.open_sequence(kind);
            } else {
                end += self.literal_width(end);
            }
        }
    }

    /// Returns the end of the line that starts at byte `start`, without its line break, if it
    /// closes the heredoc. Such a line contains only the marker, with optional spaces around it.
    /// The reference implementation also requires the line break.
    fn heredoc_close(&self, marker: Span, start: usize) -> Option<usize> {
        // Most lines are ruled out by their first character after the indentation.
        let marker = &self.text[marker.range()];
        let first = self.bytes.get(byte_scan::spaces(self.bytes, start))?;
        if first.is_ascii_graphic() && marker.as_bytes().first() != Some(first) {
            return None;
        }

        let rest = &self.text[start..];
        let line = &rest[..memchr(b'\n', rest.as_bytes())?];
        (line.trim() == marker).then(|| start + line.strip_suffix('\r').unwrap_or(line).len())
    }
}
