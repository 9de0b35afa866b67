//! Tokens of a JSON text. The parser and the formatter use them.

use super::error;
use crate::diagnostic::Diagnostic;
use crate::messages::nesting_too_deep;
use crate::span::Span;
use crate::syntax::lexer::BYTE_ORDER_MARK;
use crate::syntax::validator::MAX_NESTING;
use crate::syntax::{byte_scan, conflict};
use memchr::memchr2;
use serde::de::IgnoredAny;

/// Calls `visit` with the span of each token of `text`. Returns the first error, if there is one: a
/// `syntax-error`, or `nesting-too-deep` if there are more than [`MAX_NESTING`] open brackets.
pub(crate) fn visit_tokens(text: &str, mut visit: impl FnMut(Span)) -> Result<(), Vec<Diagnostic>> {
    let json = text.trim_prefix(BYTE_ORDER_MARK);
    let json_start = text.len() - json.len();
    if let Err(error) = serde_json::from_str::<IgnoredAny>(json) {
        let diagnostic = error::diagnostic(text, json_start, &error);
        return Err(conflict::errors(text).unwrap_or_else(|| vec![diagnostic]));
    }

    // The text is valid, so the first byte of each token determines its kind.
    let bytes = text.as_bytes();
    let mut start = json_start;
    let mut depth = 0;
    while let Some(first_byte) = bytes.get(start) {
        let end = match first_byte {
            b' ' | b'\n' | b'\r' | b'\t' => {
                start = byte_scan::spaces_end(bytes, start + 1);
                continue;
            }
            b'"' => string_end(bytes, start),
            b'{' | b'[' | b'}' | b']' | b',' | b':' => start + 1,
            _ => word_end(bytes, start),
        };

        let span = Span::new(start, end);
        match first_byte {
            b'{' | b'[' if depth == MAX_NESTING => {
                return Err(vec![nesting_too_deep::too_deep(span, MAX_NESTING)]);
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth -= 1,
            _ => {}
        }
        visit(span);
        start = end;
    }
    Ok(())
}

/// Returns the end of the number, `true`, `false` or `null` at `start`.
#[inline]
fn word_end(bytes: &[u8], start: usize) -> usize {
    let is_in_word = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'-' | b'.');
    start + bytes[start..].iter().take_while(|&&byte| is_in_word(byte)).count()
}

/// Returns the end of the string at `start`.
fn string_end(bytes: &[u8], start: usize) -> usize {
    let mut offset = start + 1;
    while let Some(distance) = memchr2(b'"', b'\\', &bytes[offset..]) {
        offset += distance;
        if bytes[offset] == b'"' {
            return offset + 1;
        }
        // The character after a backslash does not end the string.
        offset += 2;
    }
    bytes.len()
}
