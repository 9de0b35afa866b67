//! Heredocs: the opening line, the text, and the closing line.

use super::classes::identifier_end;
use super::{Lexer, LexerMode};
use crate::span::Span;
use crate::syntax::byte_scan;
use crate::syntax::token::TokenKind;
use memchr::{memchr, memchr3};

impl Lexer<'_> {
    /// Lexes a `<<`. `<<EOT` and `<<-EOT` with a line break start a heredoc, anything else is two
    /// operators.
    pub(super) fn lex_heredoc_start_or_less(&mut self) {
        let prefix_length = if self.peek(2) == b'-' { "<<-".len() } else { "<<".len() };
        let marker_start = self.offset + prefix_length;
        let marker_end = identifier_end(self.text, marker_start);
        let has_marker = marker_end > marker_start;

        let line_end = match &self.bytes[marker_end..] {
            [b'\n', ..] if has_marker => marker_end + 1,
            [b'\r', b'\n', ..] if has_marker => marker_end + 2,
            _ => {
                self.emit(TokenKind::Less, 1);
                return;
            }
        };

        self.modes.push(LexerMode::Heredoc { marker: Span::new(marker_start, marker_end) });
        self.emit_until(TokenKind::OpenHeredoc, line_end);
    }

    /// Lexes the text of a heredoc, and the `${`, `%{` or closing line after that text.
    pub(super) fn lex_heredoc_text(&mut self, marker: Span) {
        let mut end = self.offset;
        loop {
            let starts_line = self.bytes[end - 1] == b'\n';
            if starts_line && let Some(line_end) = self.closing_line_end(marker, end) {
                self.emit_text(TokenKind::HeredocText, end);
                self.modes.pop();
                self.emit_until(TokenKind::CloseHeredoc, line_end);
                return;
            }

            let Some(distance) = memchr3(b'\n', b'$', b'%', &self.bytes[end..]) else { break };
            end += distance;

            if self.bytes[end] == b'\n' {
                end += 1;
                if end == self.bytes.len() {
                    break;
                }
            } else if let Some(kind) = self.sequence_at(end) {
                self.emit_text(TokenKind::HeredocText, end);
                self.open_sequence(kind);
                return;
            } else {
                end += self.literal_sign_length(end);
            }
        }

        // The heredoc is not closed.
        self.emit_until(TokenKind::HeredocText, self.bytes.len());
    }

    /// Returns the end of the line at `line_start`, without its line break, if the line closes the
    /// heredoc. Such a line contains only the marker, with optional spaces around it. The reference
    /// implementation also requires the line break.
    fn closing_line_end(&self, marker: Span, line_start: usize) -> Option<usize> {
        let marker = &self.text[marker.range()];

        // Most lines are ruled out by their first character after the indentation.
        let first_byte = self.bytes.get(byte_scan::spaces_end(self.bytes, line_start))?;
        if first_byte.is_ascii_graphic() && marker.as_bytes().first() != Some(first_byte) {
            return None;
        }

        let rest = &self.text[line_start..];
        let line = &rest[..memchr(b'\n', rest.as_bytes())?];
        if line.trim() != marker {
            return None;
        }
        Some(line_start + line.strip_suffix('\r').unwrap_or(line).len())
    }
}
