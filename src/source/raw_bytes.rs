//! Bytes in comments that are not UTF-8, such as Latin-1, which HCL accepts.
//!
//! In memory, each of them is an *escape*: a private-use character from U+EF80 to U+EFFF. These
//! characters are only escapes if all of them are in comments. If a file itself has them there, their
//! bytes are escaped too, so that every file is written as it was read.

use crate::syntax::lexer::lex;
use std::borrow::Cow;

/// The escape of a byte is this code point plus the byte.
const ESCAPE_BASE: u32 = 0xef00;

/// Length of an escape in UTF-8.
const ESCAPE_LENGTH: usize = 3;

/// The first byte of each escape in UTF-8.
const ESCAPE_FIRST_BYTE: u8 = 0xee;

/// Decodes `bytes` with escapes. Fails with the offset of the first byte outside of comments that
/// would need an escape.
pub(super) fn decode(bytes: &[u8]) -> Result<String, usize> {
    // Most binary files are recognized at once: no comment can have started before their first invalid byte.
    if let Some(first) = bytes.utf8_chunks().next()
        && !first.invalid().is_empty()
        && !first.valid().contains(['#', '/'])
        && possible_escapes(first.valid()).is_empty()
    {
        return Err(first.valid().len());
    }

    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        push_valid_text(&mut text, chunk.valid());
        text.extend(chunk.invalid().iter().copied().map(escape_byte));
    }

    let offsets = possible_escapes(&text);
    match first_in_code(&text, &offsets) {
        // Each earlier escape stands for a single byte of the file.
        Some(index) => Err(offsets[index] - index * (ESCAPE_LENGTH - 1)),
        None => Ok(text),
    }
}

/// Appends valid UTF-8 to `text`. The bytes of each character that looks like an escape are escaped.
fn push_valid_text(text: &mut String, valid: &str) {
    let mut copied_end = 0;
    for start in possible_escapes(valid) {
        let end = start + ESCAPE_LENGTH;
        text.push_str(&valid[copied_end..start]);
        text.extend(valid[start..end].bytes().map(escape_byte));
        copied_end = end;
    }
    text.push_str(&valid[copied_end..]);
}

/// Returns the bytes of the file with this text.
pub(crate) fn encode(text: &str) -> Cow<'_, [u8]> {
    ByteEscapes::of(text).encode(text)
}

/// Offsets of the escapes in the text of a file.
#[derive(Clone, Debug)]
pub(crate) struct ByteEscapes(Vec<usize>);

impl ByteEscapes {
    /// Finds the escapes in `text`. There are none if such a character also occurs outside of comments.
    pub(crate) fn of(text: &str) -> Self {
        let offsets = possible_escapes(text);
        if first_in_code(text, &offsets).is_some() {
            return Self(Vec::new());
        }
        Self(offsets)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Converts an offset in the text to an offset in the file.
    pub(super) fn file_offset(&self, offset: u32) -> u32 {
        let earlier_escapes = self.0.partition_point(|escape| *escape < offset as usize);
        offset.saturating_sub((earlier_escapes * (ESCAPE_LENGTH - 1)) as u32)
    }

    /// Returns the bytes for `output`, which was made from the text: a new version, or a diff.
    pub(crate) fn encode<'o>(&self, output: &'o str) -> Cow<'o, [u8]> {
        if self.is_empty() {
            return output.as_bytes().into();
        }

        let mut bytes = Vec::with_capacity(output.len());
        for c in output.chars() {
            match unescape(c) {
                Some(byte) => bytes.push(byte),
                None => bytes.extend(c.encode_utf8(&mut [0; 4]).bytes()),
            }
        }
        bytes.into()
    }

    /// Replaces the escapes in `output`, which quotes the text, with U+FFFD.
    pub(crate) fn display(&self, output: String) -> String {
        if self.is_empty() {
            return output;
        }
        output.replace(is_escape, "\u{fffd}")
    }
}

/// Returns the offsets of the characters that are in the range of escapes.
fn possible_escapes(text: &str) -> Vec<usize> {
    memchr::memchr_iter(ESCAPE_FIRST_BYTE, text.as_bytes())
        .filter(|offset| text[*offset..].starts_with(is_escape))
        .collect()
}

/// Returns the index of the first of `offsets` that is not in a comment.
fn first_in_code(text: &str, offsets: &[usize]) -> Option<usize> {
    if offsets.is_empty() {
        return None;
    }

    let tokens = lex(text);
    let is_in_comment = |offset: usize| {
        let index = tokens.partition_point(|token| token.span.range().end <= offset);
        tokens.get(index).is_some_and(|token| token.kind.is_comment())
    };
    offsets.iter().position(|offset| !is_in_comment(*offset))
}

fn escape_byte(byte: u8) -> char {
    char::from_u32(ESCAPE_BASE + u32::from(byte)).unwrap_or(char::REPLACEMENT_CHARACTER)
}

/// Returns the byte that `c` stands for, if it is in the range of escapes.
fn unescape(c: char) -> Option<u8> {
    let byte = u8::try_from(u32::from(c).checked_sub(ESCAPE_BASE)?).ok()?;
    if byte.is_ascii() { None } else { Some(byte) }
}

fn is_escape(c: char) -> bool {
    unescape(c).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_is_at_the_first_byte_outside_of_comments() {
        for (bytes, offset) in [
            (&b"\xfe\xed # \xfe"[..], 0),
            (b"a = \"\xe9\"", 5),
            (b"# \xe9\na = \"\xe9\"", 9),
            (b"/* \xe9 */ \xe9", 8),
            (b"\xee\xbe\x80 \xe9", 0),
        ] {
            assert_eq!(decode(bytes), Err(offset), "{bytes:?}");
        }
    }
}
