//! Strings of a JSON text: their values, and the source position of each byte of a value. The
//! strings must be valid.

use crate::span::Span;
use std::borrow::Cow;
use std::iter;
use std::ops::Range;

/// Position of a string in the source.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct JsonString {
    /// Span of the string, including its quotes.
    pub(crate) span: Span,
    /// Whether it contains escapes, so that its value differs from its source.
    pub(crate) escaped: bool,
}

impl JsonString {
    /// Returns the span of the text between the quotes.
    pub(crate) fn inner(&self) -> Span {
        Span { start: self.span.start + 1, end: self.span.end - 1 }
    }

    /// Returns the source between the quotes. `text` must be the text that was parsed.
    pub(crate) fn raw<'t>(&self, text: &'t str) -> &'t str {
        text.get(self.inner().range()).unwrap_or_default()
    }

    /// Returns the value of the string. Lone surrogates become U+FFFD.
    pub(crate) fn value<'t>(&self, text: &'t str) -> Cow<'t, str> {
        let raw = self.raw(text);
        if !self.escaped {
            return Cow::Borrowed(raw);
        }

        let mut value = String::with_capacity(raw.len());
        for piece in pieces(raw) {
            match piece {
                StringPiece::Plain(plain) => value.push_str(plain),
                StringPiece::Escape(escape) => value.push(escape.character),
            }
        }
        Cow::Owned(value)
    }

    /// Returns the value of the string with a mapping back to the source.
    pub(crate) fn decode<'t>(&self, text: &'t str) -> Decoded<'t> {
        let escapes = if self.escaped { self.escape_positions(text) } else { Vec::new() };
        Decoded { value: self.value(text), start: self.inner().start, escapes }
    }

    fn escape_positions(&self, text: &str) -> Vec<EscapePosition> {
        let mut positions = Vec::new();
        let mut value_offset = 0;
        let mut source_offset = self.inner().start as usize;

        for piece in pieces(self.raw(text)) {
            match piece {
                StringPiece::Plain(plain) => {
                    value_offset += plain.len();
                    source_offset += plain.len();
                }
                StringPiece::Escape(JsonEscape { character, length }) => {
                    positions.push(EscapePosition {
                        in_value: Span::new(value_offset, value_offset + character.len_utf8()),
                        in_source: Span::new(source_offset, source_offset + length),
                    });
                    value_offset += character.len_utf8();
                    source_offset += length;
                }
            }
        }
        positions
    }
}

/// Value of a string with a mapping from its bytes to the source.
#[derive(Clone, Debug)]
pub(crate) struct Decoded<'t> {
    /// Value of the string.
    pub(crate) value: Cow<'t, str>,
    /// The offset in the source after the opening quote.
    start: u32,
    /// The escapes, in order.
    escapes: Vec<EscapePosition>,
}

/// Position of an escaped character in the value and in the source.
#[derive(Clone, Copy, Debug)]
struct EscapePosition {
    in_value: Span,
    in_source: Span,
}

impl Decoded<'_> {
    /// Returns the source offset of the byte at offset `at` of the value. For a byte of an escaped
    /// character, this is the backslash. For the end of the value, it is the closing quote.
    pub(crate) fn offset(&self, at: usize) -> usize {
        let offset = at.min(self.value.len()) as u32;
        let next_escape = self.escapes.partition_point(|escape| escape.in_value.start <= offset);

        let source_offset = match self.escapes[..next_escape].last() {
            None => self.start + offset,
            Some(escape) if offset < escape.in_value.end => escape.in_source.start,
            Some(escape) => escape.in_source.end + (offset - escape.in_value.end),
        };
        source_offset as usize
    }

    /// Returns the source span of the bytes `range` of the value. Escapes are always included as a
    /// whole.
    pub(crate) fn span(&self, range: Range<usize>) -> Span {
        let start = self.offset(range.start);
        let mut end = range.end;
        while !self.value.is_char_boundary(end) && end < self.value.len() {
            end += 1;
        }
        Span::new(start, self.offset(end).max(start))
    }
}

/// A part of the source of a string.
enum StringPiece<'t> {
    Plain(&'t str),
    Escape(JsonEscape),
}

/// Splits `raw` into plain text and escapes.
fn pieces(raw: &str) -> impl Iterator<Item = StringPiece<'_>> {
    let mut rest = raw;
    iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }

        let plain_length = rest.find('\\').unwrap_or(rest.len());
        if plain_length > 0 {
            let (plain, after) = rest.split_at(plain_length);
            rest = after;
            return Some(StringPiece::Plain(plain));
        }

        let escape = JsonEscape::read(rest);
        rest = rest.get(escape.length..).unwrap_or_default();
        Some(StringPiece::Escape(escape))
    })
}

/// An escape such as `\n` or `\u00e9`.
struct JsonEscape {
    character: char,
    /// The length of its source in bytes.
    length: usize,
}

impl JsonEscape {
    /// Reads the escape at the start of `source`.
    fn read(source: &str) -> Self {
        let character = match source.as_bytes().get(1) {
            Some(b'u') => return Self::read_unicode(source),
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(&byte) if byte.is_ascii() => char::from(byte),
            _ => return Self { character: '\\', length: 1 },
        };
        Self { character, length: 2 }
    }

    /// Reads `\u00e9`, or a pair of surrogates such as `\ud83d\ude00`.
    fn read_unicode(source: &str) -> Self {
        let Some(first) = code_unit(source) else {
            return Self { character: char::REPLACEMENT_CHARACTER, length: 2 };
        };
        if let Some(character) = char::from_u32(first.into()) {
            return Self { character, length: 6 };
        }

        // A surrogate: the first half of a pair, or a lone one.
        if let Some(second) = source.get(6..).and_then(code_unit)
            && let Some(Ok(character)) = char::decode_utf16([first, second]).next()
        {
            return Self { character, length: 12 };
        }
        Self { character: char::REPLACEMENT_CHARACTER, length: 6 }
    }
}

/// Parses the UTF-16 code unit of the `\uXXXX` at the start of `source`.
fn code_unit(source: &str) -> Option<u16> {
    let digits = source.strip_prefix("\\u")?.get(..4)?;
    u16::from_str_radix(digits, 16).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn string(text: &str) -> JsonString {
        JsonString { span: Span::new(0, text.len()), escaped: text.contains('\\') }
    }

    #[test]
    fn escapes_are_read() {
        for (text, value) in [
            (r#""""#, ""),
            (r#""plain é""#, "plain é"),
            (r#""\"\\\/\b\f\n\r\t""#, "\"\\/\u{8}\u{c}\n\r\t"),
            (r#""\u0041\u00e9\u20AC""#, "Aé€"),
            (r#""\uD83D\uDE00!""#, "😀!"),
            (r#""\ud800""#, "\u{fffd}"),
            (r#""\ud800x""#, "\u{fffd}x"),
            (r#""\udc00\ud800""#, "\u{fffd}\u{fffd}"),
            (r#""\ud800\u0041""#, "\u{fffd}A"),
            (r#""\ud83d\ud83d\ude00""#, "\u{fffd}😀"),
        ] {
            assert_eq!(string(text).value(text), value, "{text}");
            assert_eq!(string(text).decode(text).value, value, "{text}");
        }
    }

    #[test]
    fn positions_include_escapes() {
        let text = r#""a\n\uD83D\uDE00é\u00e9z""#;
        let decoded = string(text).decode(text);
        assert_eq!(decoded.value, "a\n😀ééz");
        let offset_of = |part: &str| decoded.offset(decoded.value.find(part).unwrap());
        assert_eq!(offset_of("a"), 1);
        assert_eq!(offset_of("\n"), 2);
        assert_eq!(offset_of("😀"), 4);
        assert_eq!(decoded.offset(3), 4, "inside what an escape stands for");
        assert_eq!(offset_of("é"), 16);
        assert_eq!(decoded.offset(8), 18, "the escaped é");
        assert_eq!(offset_of("z"), 24);
        assert_eq!(decoded.offset(decoded.value.len()), text.len() - 1);
        assert_eq!(decoded.offset(999), text.len() - 1);
    }

    #[test]
    fn spans_include_complete_escapes() {
        let text = r#""x\uD83D\uDE00y""#;
        let decoded = string(text).decode(text);
        assert_eq!(&text[decoded.span(1..5).range()], r"\uD83D\uDE00");
        assert_eq!(&text[decoded.span(2..3).range()], r"\uD83D\uDE00");
        assert_eq!(&text[decoded.span(5..6).range()], "y");
        assert_eq!(&text[decoded.span(0..6).range()], r"x\uD83D\uDE00y");
        assert_eq!(decoded.span(6..6), Span::at(text.len() - 1));
    }

    #[test]
    fn offsets_are_mapped_to_the_source() {
        let text = r#""p\u0041\\\"q\u20acr""#;
        let decoded = string(text).decode(text);
        let mut last = 0;
        for (offset, char) in decoded.value.char_indices() {
            let span = decoded.span(offset..offset + char.len_utf8());
            assert!(span.start >= last && !span.is_empty());
            last = span.end;
            let piece = format!("\"{}\"", &text[span.range()]);
            assert_eq!(string(&piece).value(&piece), char.to_string());
        }
    }
}
