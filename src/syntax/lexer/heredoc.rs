//! Heredocs: the opening line, the text, and the closing line.

use super::classes::identifier_end;
use super::{Lexer, LexerMode};
use crate::span::Span;
use crate::syntax::token::TokenKind;
use memchr::memchr3;
use std::ops::Range;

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
        let marker = &self.text[marker.range()];
        let marker_start = marker.as_bytes()[0];

        let mut end = self.offset;
        while let Some(distance) = memchr3(marker_start, b'$', b'%', &self.bytes[end..]) {
            end += distance;

            if self.bytes[end] == marker_start {
                if let Some(line) = self.closing_line(marker, end) {
                    self.emit_text(TokenKind::HeredocText, line.start);
                    self.modes.pop();
                    self.emit_until(TokenKind::CloseHeredoc, line.end);
                    return;
                }
                end += 1;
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

    /// Returns the line around `offset`, without its line break, if the `marker` is there and closes the
    /// heredoc. Such a line contains only the marker, with optional spaces around it. The reference
    /// implementation also requires the line break.
    fn closing_line(&self, marker: &str, offset: usize) -> Option<Range<usize>> {
        let is_space = |character: char| character.is_whitespace() && character != '\n';

        let after = self.text[offset..].strip_prefix(marker)?.trim_start_matches(is_space);
        let before = self.text[..offset].trim_end_matches(is_space);
        if !before.ends_with('\n') || !after.starts_with('\n') {
            return None;
        }

        let line = &self.text[before.len()..self.text.len() - after.len()];
        Some(before.len()..before.len() + line.trim_suffix('\r').len())
    }
}
