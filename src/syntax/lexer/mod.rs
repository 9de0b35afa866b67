//! Lossless lexer for HCL native syntax. It accepts any text.
//!
//! Characters that are not part of HCL become [`TokenKind::Unknown`]. [`super::validator`] reports
//! unexpected tokens and errors inside tokens (escapes, line breaks in quoted strings, numbers with
//! two points). A quoted string that is not closed ends at the end of its line, so that a missing
//! quote does not affect the rest of the file.

mod classes;
mod heredoc;
mod template;

use super::byte_scan;
use super::token::{Token, TokenKind};
use crate::span::Span;
use classes::{BYTE_CLASSES, ByteClass, continue_identifier, identifier_end};
use memchr::memchr;

/// Byte order mark, which is allowed at the start of a text and is not part of any token.
pub(crate) const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Lexes `text` into `tokens`, which is cleared first, so that it can be reused.
///
/// The offsets in `text` must fit into 32 bits.
pub(crate) fn lex_into(text: &str, tokens: &mut Vec<Token>) {
    tokens.clear();

    let offset = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
    let mut lexer =
        Lexer { text, bytes: text.as_bytes(), offset, tokens, modes: Vec::new(), open_braces: 0 };
    lexer.run();
}

/// Lexes `text` like [`lex_into`], into a new vector.
pub(crate) fn lex(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    lex_into(text, &mut tokens);
    tokens
}

struct Lexer<'a> {
    text: &'a str,
    bytes: &'a [u8],
    /// The offset of the next byte to read.
    offset: usize,
    tokens: &'a mut Vec<Token>,
    /// The open templates and template sequences, starting with the outermost template.
    modes: Vec<LexerMode>,
    /// The number of open braces in the innermost template sequence, or in the document.
    open_braces: u32,
}

/// A construct that changes how the text inside it is lexed.
enum LexerMode {
    /// The text of `"…"`.
    Quoted,
    /// The text of `<<EOT`, where `EOT` is the marker.
    Heredoc { marker: Span },
    /// The code in `${…}` or `%{…}`.
    Sequence {
        /// The value of [`Lexer::open_braces`] outside of the sequence.
        outer_braces: u32,
    },
}

impl Lexer<'_> {
    fn run(&mut self) {
        while self.offset < self.bytes.len() {
            match self.modes.last() {
                Some(LexerMode::Quoted) => self.lex_quoted_text(),
                Some(&LexerMode::Heredoc { marker }) => self.lex_heredoc_text(marker),
                Some(LexerMode::Sequence { .. }) | None => self.lex_code(),
            }
        }
    }

    /// Lexes tokens outside of template text, until template text starts or continues.
    ///
    /// Nearly all bytes are spaces, names, plain strings and tokens of one byte. This is their fast
    /// path.
    fn lex_code(&mut self) {
        let depth = self.modes.len();
        let bytes = self.bytes;
        let mut offset = self.offset;

        while let Some(&byte) = bytes.get(offset) {
            let start = offset;
            let kind = match BYTE_CLASSES[byte as usize] {
                ByteClass::Blank => {
                    offset += 1;
                    // A single space is most common. More are an indentation or an alignment.
                    if bytes.get(offset) == Some(&b' ') {
                        offset = byte_scan::spaces_end(bytes, offset + 1);
                    }
                    continue;
                }
                ByteClass::Letter => {
                    offset = continue_identifier(self.text, offset + 1);
                    TokenKind::Identifier
                }
                ByteClass::Token(kind) => {
                    offset += 1;
                    kind
                }
                ByteClass::Quote => {
                    let text_end = byte_scan::quoted_text_end(bytes, offset + 1);
                    if bytes.get(text_end) == Some(&b'"') {
                        self.emit_plain_string(offset, text_end);
                        offset = text_end + 1;
                        continue;
                    }

                    self.offset = offset;
                    self.emit(TokenKind::OpenQuote, 1);
                    self.modes.push(LexerMode::Quoted);
                    return;
                }
                ByteClass::Other => {
                    self.offset = offset;
                    self.lex_other_token(byte);
                    if self.modes.len() != depth {
                        return;
                    }
                    offset = self.offset;
                    continue;
                }
            };
            self.tokens.push(Token { kind, span: Span::new(start, offset) });
        }
        self.offset = offset;
    }

    /// Emits the tokens of a string that contains only text, with its quotes at `open` and `close`.
    #[inline]
    fn emit_plain_string(&mut self, open: usize, close: usize) {
        let open_quote = Token { kind: TokenKind::OpenQuote, span: Span::new(open, open + 1) };
        let close_quote = Token { kind: TokenKind::CloseQuote, span: Span::new(close, close + 1) };

        if close > open + 1 {
            let text = Token { kind: TokenKind::QuotedText, span: Span::new(open + 1, close) };
            self.tokens.extend_from_slice(&[open_quote, text, close_quote]);
        } else {
            self.tokens.extend_from_slice(&[open_quote, close_quote]);
        }
    }

    /// Lexes the token that starts with `byte`, whose class is [`ByteClass::Other`].
    fn lex_other_token(&mut self, byte: u8) {
        let next = self.peek(1);
        match byte {
            b'\r' if next == b'\n' => self.emit(TokenKind::Newline, 2),
            b'0'..=b'9' => self.lex_number(),
            b'{' => {
                self.open_braces += 1;
                self.emit(TokenKind::OpenBrace, 1);
            }
            b'}' => self.lex_closing_brace(1),
            b'~' if next == b'}' && self.open_braces == 0 && !self.modes.is_empty() => {
                self.lex_closing_brace(2);
            }
            b'#' => self.lex_line_comment(),
            b'/' if next == b'/' => self.lex_line_comment(),
            b'/' if next == b'*' => self.lex_block_comment(),
            b'.' if next == b'.' && self.peek(2) == b'.' => self.emit(TokenKind::Ellipsis, 3),
            b'.' => self.emit(TokenKind::Dot, 1),
            b':' if next == b':' => self.emit(TokenKind::DoubleColon, 2),
            b':' => self.emit(TokenKind::Colon, 1),
            b'=' if next == b'=' => self.emit(TokenKind::EqualEqual, 2),
            b'=' if next == b'>' => self.emit(TokenKind::FatArrow, 2),
            b'=' => self.emit(TokenKind::Equal, 1),
            b'/' => self.emit(TokenKind::Slash, 1),
            b'!' if next == b'=' => self.emit(TokenKind::BangEqual, 2),
            b'!' => self.emit(TokenKind::Bang, 1),
            b'<' if next == b'<' => self.lex_heredoc_start_or_less(),
            b'<' if next == b'=' => self.emit(TokenKind::LessEqual, 2),
            b'<' => self.emit(TokenKind::Less, 1),
            b'>' if next == b'=' => self.emit(TokenKind::GreaterEqual, 2),
            b'>' => self.emit(TokenKind::Greater, 1),
            b'&' if next == b'&' => self.emit(TokenKind::AndAnd, 2),
            b'|' if next == b'|' => self.emit(TokenKind::OrOr, 2),
            0x80.. => self.lex_non_ascii(),
            _ => self.emit_unknown(1),
        }
    }

    /// Lexes a `}` or `~}` of `length` bytes. It ends the current template sequence, unless a brace
    /// is open in that sequence.
    fn lex_closing_brace(&mut self, length: usize) {
        if self.open_braces > 0 {
            self.open_braces -= 1;
        } else if let Some(LexerMode::Sequence { outer_braces }) = self.modes.pop() {
            self.open_braces = outer_braces;
            self.emit(TokenKind::CloseSequence, length);
            return;
        }
        self.emit(TokenKind::CloseBrace, length);
    }

    /// Lexes a number with any number of fractions and exponents. `1.2.3` is a single, invalid
    /// number, and `1.e3` is valid.
    fn lex_number(&mut self) {
        let mut end = self.digits_end(self.offset);
        loop {
            let suffix_end = match self.bytes.get(end) {
                Some(b'.') => self.digits_end(end + 1).max(self.exponent_end(end + 1)),
                Some(b'e' | b'E') => self.exponent_end(end),
                _ => break,
            };

            // Without digits, as in `1.x` and `1e`, the `.` or `e` starts the next token.
            if suffix_end <= end + 1 {
                break;
            }
            end = suffix_end;
        }
        self.emit_until(TokenKind::Number, end);
    }

    /// Returns the end of the digits at `start`.
    fn digits_end(&self, start: usize) -> usize {
        let Some(rest) = self.bytes.get(start..) else { return start };
        start + rest.iter().take_while(|byte| byte.is_ascii_digit()).count()
    }

    /// Returns the end of an exponent such as `e-3` at `start`, or `start` if there is none.
    fn exponent_end(&self, start: usize) -> usize {
        let digits_start = match self.bytes.get(start..).unwrap_or(&[]) {
            [b'e' | b'E', b'+' | b'-', ..] => start + 2,
            [b'e' | b'E', ..] => start + 1,
            _ => return start,
        };

        let end = self.digits_end(digits_start);
        if end > digits_start { end } else { start }
    }

    fn lex_line_comment(&mut self) {
        let end = match memchr(b'\n', &self.bytes[self.offset..]) {
            Some(line_length) => self.offset + line_length + 1,
            None => self.bytes.len(),
        };
        self.emit_until(TokenKind::LineComment, end);
    }

    fn lex_block_comment(&mut self) {
        let content_start = self.offset + "/*".len();
        if let Some(content_length) = self.text[content_start..].find("*/") {
            self.emit_until(TokenKind::BlockComment, content_start + content_length + "*/".len());
        } else {
            // The validator reports these two operators as a comment that is not closed.
            self.emit(TokenKind::Slash, 1);
            self.emit(TokenKind::Star, 1);
        }
    }

    /// Lexes an identifier or an unknown character that does not start with an ASCII byte.
    fn lex_non_ascii(&mut self) {
        let end = identifier_end(self.text, self.offset);
        if end > self.offset {
            self.emit_until(TokenKind::Identifier, end);
        } else {
            let length = self.text[self.offset..].chars().next().map_or(1, char::len_utf8);
            self.emit_unknown(length);
        }
    }

    /// Returns the byte that is `distance` bytes ahead, or zero after the end of the text.
    fn peek(&self, distance: usize) -> u8 {
        self.bytes.get(self.offset + distance).copied().unwrap_or(0)
    }

    /// Emits the next `length` bytes as a token.
    fn emit(&mut self, kind: TokenKind, length: usize) {
        self.emit_until(kind, self.offset + length);
    }

    /// Emits a token from the current offset to `end`, and continues there.
    fn emit_until(&mut self, kind: TokenKind, end: usize) {
        self.tokens.push(Token { kind, span: Span::new(self.offset, end) });
        self.offset = end;
    }

    /// Emits `length` bytes that cannot start a token. Adjacent unknown characters form one token.
    fn emit_unknown(&mut self, length: usize) {
        if let Some(previous) = self.tokens.last_mut()
            && previous.kind == TokenKind::Unknown
            && previous.span.end == self.offset as u32
        {
            previous.span.end += length as u32;
            self.offset += length;
        } else {
            self.emit(TokenKind::Unknown, length);
        }
    }
}

#[cfg(test)]
mod tests;
