//! The values of quoted strings without interpolations and directives.

use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;
use unicode_normalization::{UnicodeNormalization, is_nfc};

/// Returns the value of `tokens` if they are a single quoted string without interpolations or
/// directives. `text` must be the text that was lexed. The value is in Unicode normalization form
/// C, as in HCL.
pub(crate) fn quoted<'t>(text: &'t str, tokens: &[Token]) -> Option<Cow<'t, str>> {
    let [open, content @ .., close] = tokens else { return None };
    if open.kind != TokenKind::OpenQuote || close.kind != TokenKind::CloseQuote {
        return None;
    }

    match content {
        [] => Some(Cow::Borrowed("")),
        [raw] if raw.kind == TokenKind::QuotedText => Some(unescape(text.get(raw.span.range())?)),
        _ => None,
    }
}

/// Returns the value of a string without interpolations. `raw` is the text between its quotes.
#[inline]
pub(crate) fn unescape(raw: &str) -> Cow<'_, str> {
    // All other bytes are rare, and include those of escapes and of characters beyond ASCII.
    let is_plain_byte = |byte: u8| byte < b'{' && byte != b'\\';

    // Without an early exit, the compiler checks many bytes at a time.
    let is_plain = raw.bytes().fold(true, |is_plain, byte| is_plain & is_plain_byte(byte));
    if is_plain { Cow::Borrowed(raw) } else { decode(raw) }
}

/// Like [`unescape`], without the fast path.
fn decode(raw: &str) -> Cow<'_, str> {
    if !raw.bytes().any(|byte| matches!(byte, b'\\' | b'{')) {
        return normalize(Cow::Borrowed(raw));
    }

    let mut value = String::with_capacity(raw.len());
    let mut rest = raw;
    while let Some(start) = rest.find(['\\', '$', '%']) {
        value.push_str(&rest[..start]);
        let length = push_escape(&rest[start..], &mut value);
        rest = rest.get(start + length..).unwrap_or_default();
    }
    value.push_str(rest);

    normalize(Cow::Owned(value))
}

/// Adds the value of the escape at the start of `source`, and returns the length of that escape. A
/// `\`, `$` or `%` that starts no escape stands for itself.
fn push_escape(source: &str, value: &mut String) -> usize {
    let (replacement, length) = match source.as_bytes() {
        [b'$', b'$', b'{', ..] => ("${", 3),
        [b'%', b'%', b'{', ..] => ("%{", 3),
        [b'\\', b'n', ..] => ("\n", 2),
        [b'\\', b'r', ..] => ("\r", 2),
        [b'\\', b't', ..] => ("\t", 2),
        [b'\\', b'"', ..] => ("\"", 2),
        [b'\\', b'\\', ..] => ("\\", 2),
        [b'\\', b'u', ..] => return push_unicode_escape(source, 4, value),
        [b'\\', b'U', ..] => return push_unicode_escape(source, 8, value),
        _ => (&source[..1], 1),
    };
    value.push_str(replacement);
    length
}

/// Like [`push_escape`], for `\u00e9` and `\U0001f600`. An invalid escape becomes U+FFFD.
fn push_unicode_escape(source: &str, digit_count: usize, value: &mut String) -> usize {
    let length = 2 + digit_count;
    let code = source.get(2..length).and_then(|digits| u32::from_str_radix(digits, 16).ok());
    value.push(code.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER));
    length
}

fn normalize(text: Cow<'_, str>) -> Cow<'_, str> {
    if text.is_ascii() || is_nfc(&text) { text } else { Cow::Owned(text.nfc().collect()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_are_read() {
        for (raw, value) in [
            ("plain", "plain"),
            (r#"\n\r\t\"\\"#, "\n\r\t\"\\"),
            (r"\u00e9\U0001F600", "é😀"),
            ("$${a} %%{b} $x {", "${a} %{b} $x {"),
            ("e\u{301}", "é"),
            (r"e\u0301", "é"),
            (r"\ud800", "\u{fffd}"),
        ] {
            assert_eq!(unescape(raw), value, "{raw}");
        }
    }
}
