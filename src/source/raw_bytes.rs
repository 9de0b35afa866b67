//! Bytes in comments that are not UTF-8, such as Latin-1, which HCL accepts.
//!
//! In memory, each of them is an *escape*: a private-use character from U+EF80 to U+EFFF. These
//! characters are only escapes if all of them are in comments. If a file itself has them there, their
//! bytes are escaped too, so that every file is written as it was read.

use crate::syntax::lexer::lex;
use std::borrow::Cow;

/// The escape of a byte is this code point plus the byte.
const BASE: u32 = 0xef00;

/// Length of an escape in UTF-8.
const LENGTH: usize = 3;

fn escape_of(byte: u8) -> char {
    char::from_u32(BASE + u32::from(byte)).unwrap_or(char::REPLACEMENT_CHARACTER)
}

fn byte_of(c: char) -> Option<u8> {
    u8::try_from(u32::from(c).checked_sub(BASE)?).ok().filter(|byte| !byte.is_ascii())
}

/// Returns the offsets of the characters that may be escapes.
fn candidates(text: &str) -> Vec<usize> {
    let starts = memchr::memchr_iter(0xee, text.as_bytes());
    starts.filter(|at| text[*at..].starts_with(|c| byte_of(c).is_some())).collect()
}

/// Returns the index of the first of `offsets` that is not in a comment.
fn first_in_code(text: &str, offsets: &[usize]) -> Option<usize> {
    offsets.first()?;
    let tokens = lex(text);
    offsets.iter().position(|at| {
        let token = tokens.get(tokens.partition_point(|token| token.span.range().end <= *at));
        !token.is_some_and(|token| token.kind.is_comment())
    })
}

/// Decodes `bytes` with escapes. Fails with the offset of the first byte outside of comments that
/// would need one.
pub(super) fn decode(bytes: &[u8]) -> Result<String, usize> {
    // Most binary files are recognized at once: no comment can have started before their first invalid byte.
    if let Some(first) = bytes.utf8_chunks().next()
        && !first.invalid().is_empty()
        && !first.valid().contains(['#', '/'])
        && candidates(first.valid()).is_empty()
    {
        return Err(first.valid().len());
    }

    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        let (valid, mut copied) = (chunk.valid(), 0);
        for start in candidates(valid) {
            text.push_str(&valid[copied..start]);
            copied = start + LENGTH;
            text.extend(valid[start..copied].bytes().map(escape_of));
        }
        text.push_str(&valid[copied..]);
        text.extend(chunk.invalid().iter().copied().map(escape_of));
    }
    let offsets = candidates(&text);
    first_in_code(&text, &offsets).map_or(Ok(text), |at| Err(offsets[at] - at * (LENGTH - 1)))
}

/// Returns the bytes of the file with this text.
pub(crate) fn encode(text: &str) -> Cow<'_, [u8]> {
    Escapes::of(text).encode(text)
}

/// Offsets of the escapes in the text of a file.
#[derive(Clone, Debug)]
pub(crate) struct Escapes(Vec<usize>);

impl Escapes {
    pub(crate) fn of(text: &str) -> Self {
        let offsets = candidates(text);
        Self(if first_in_code(text, &offsets).is_none() { offsets } else { Vec::new() })
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Converts an offset in the text to one in the file.
    pub(super) fn file_offset(&self, offset: u32) -> u32 {
        offset.saturating_sub(
            (self.0.partition_point(|at| *at < offset as usize) * (LENGTH - 1)) as u32,
        )
    }

    /// Returns the bytes for `output`, which was made from the text: a new version, or a diff.
    pub(crate) fn encode<'o>(&self, output: &'o str) -> Cow<'o, [u8]> {
        if self.is_empty() {
            return output.as_bytes().into();
        }
        let mut bytes = Vec::with_capacity(output.len());
        for c in output.chars() {
            match byte_of(c) {
                Some(byte) => bytes.push(byte),
                None => bytes.extend(c.encode_utf8(&mut [0; 4]).bytes()),
            }
        }
        bytes.into()
    }

    /// Replaces the escapes in `output`, which quotes the text, with U+FFFD.
    pub(crate) fn display(&self, output: String) -> String {
        if self.is_empty() { output } else { output.replace(|c| byte_of(c).is_some(), "\u{fffd}") }
    }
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
