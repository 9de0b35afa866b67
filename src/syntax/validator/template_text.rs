//! Errors inside the text of a template: line breaks, escapes and carriage returns.

use super::{Events, SyntaxChecker, template_messages};
use crate::span::Span;
use crate::syntax::byte_scan::has_escape_or_line_break;
use crate::syntax::token::{Token, TokenKind};

impl<E: Events> SyntaxChecker<'_, E> {
    /// Consumes the text and the closing quote of a template without sequences. This is a fast path
    /// for most strings.
    pub(super) fn eat_rest_of_plain_string(&mut self) -> bool {
        let is_plain = matches!(
            self.tokens.get(self.position..self.position + 2),
            Some([
                Token { kind: TokenKind::QuotedText, .. },
                Token { kind: TokenKind::CloseQuote, .. }
            ])
        );
        if is_plain {
            self.check_quoted_text();
            self.bump();
        }
        is_plain
    }

    /// Consumes the text of a quoted template, and checks it for line breaks and invalid escapes.
    pub(super) fn check_quoted_text(&mut self) {
        let span = self.next_span();
        self.bump();

        if has_escape_or_line_break(self.text.as_bytes(), span.range()) {
            self.report_line_break(span);
            self.report_invalid_escapes(span);
        }
    }

    /// Reports the first line break in the quoted text at `span`.
    #[cold]
    fn report_line_break(&mut self, span: Span) {
        let text = &self.text[span.range()];
        let Some(offset) = text.find(['\n', '\r']) else { return };

        let character = Span::new(offset, offset + 1).shifted(span.start);
        let error = match &text.as_bytes()[offset..] {
            [b'\n', ..] | [b'\r', b'\n', ..] => template_messages::line_break_in_string(character),
            _ => template_messages::carriage_return_in_string(character),
        };
        self.errors.push(error);
    }

    #[cold]
    fn report_invalid_escapes(&mut self, span: Span) {
        let text = &self.text[span.range()];

        let mut offset = 0;
        while let Some(distance) = text[offset..].find('\\') {
            let start = offset + distance;
            let escape = EscapeSequence::read(&text[start..]);
            offset = start + escape.length;

            if !escape.is_valid {
                let span = Span::new(start, offset).shifted(span.start);
                let (escape, rest) = (&text[start..offset], &text[offset..]);
                self.errors.push(template_messages::invalid_escape(span, escape, rest));
            }
        }
    }

    /// Checks the next token for a carriage return without a line feed, which is not allowed in a
    /// heredoc. Only the first one is reported.
    pub(super) fn check_carriage_returns(&mut self) {
        let span = self.next_span();
        let bytes = self.text.as_bytes();

        for distance in memchr::memchr_iter(b'\r', &bytes[span.range()]) {
            let offset = span.start as usize + distance;
            if bytes.get(offset + 1) != Some(&b'\n') {
                let span = Span::new(offset, offset + 1);
                self.errors.push(template_messages::carriage_return_in_heredoc(span));
                return;
            }
        }
    }
}

/// A backslash in a quoted string, with the characters that belong to it.
struct EscapeSequence {
    /// The length in bytes.
    length: usize,
    is_valid: bool,
}

impl EscapeSequence {
    /// Reads the escape at the start of `text`.
    fn read(text: &str) -> Self {
        match text[1..].chars().next() {
            // A line break in a string is reported separately.
            None | Some('\n' | '\r') => Self { length: 1, is_valid: false },
            Some('n' | 'r' | 't' | '"' | '\\') => Self { length: 2, is_valid: true },
            Some('u') => Self::read_unicode(&text[2..], 4),
            Some('U') => Self::read_unicode(&text[2..], 8),
            Some(other) => Self { length: 1 + other.len_utf8(), is_valid: false },
        }
    }

    /// Reads an escape such as `\u00e9`. `rest` is the text after its letter.
    fn read_unicode(rest: &str, expected_digits: usize) -> Self {
        let digits = rest.bytes().take(expected_digits).take_while(u8::is_ascii_hexdigit).count();
        let character = u32::from_str_radix(&rest[..digits], 16).ok().and_then(char::from_u32);
        Self { length: 2 + digits, is_valid: digits == expected_digits && character.is_some() }
    }
}
