//! Character classes: identifiers, and what a byte can start.

use crate::syntax::byte_scan::identifier_bytes;
use crate::syntax::token::TokenKind;

/// Whether `c` is in `ID_Start`. This is `XID_Start`, which `unicode-ident` provides, and the
/// characters that are excluded there because of normalization.
fn is_id_start(c: char) -> bool {
    unicode_ident::is_xid_start(c) || changes_in_nfkc(c) || matches!(c, 'ำ' | 'ຳ' | 'ﾞ' | 'ﾟ')
}

/// Whether `c` is in `ID_Continue`, without the joiners and middle dots that were added in Unicode
/// 15.1. HCL does not accept them.
fn is_id_continue(c: char) -> bool {
    if matches!(c, '\u{200c}' | '\u{200d}' | '\u{30fb}' | '\u{ff65}') {
        return false;
    }
    unicode_ident::is_xid_continue(c) || changes_in_nfkc(c)
}

/// Whether `c` is in `ID_Start`, but not in `XID_Start` or `XID_Continue`.
fn changes_in_nfkc(c: char) -> bool {
    matches!(
        c,
        '\u{37a}' | '\u{309b}' | '\u{309c}' | '\u{fc5e}'
            ..='\u{fc63}'
                | '\u{fdfa}'
                | '\u{fdfb}'
                | '\u{fe70}'
                | '\u{fe72}'
                | '\u{fe74}'
                | '\u{fe76}'
                | '\u{fe78}'
                | '\u{fe7a}'
                | '\u{fe7c}'
                | '\u{fe7e}'
    )
}

/// Returns the end of the identifier that starts at byte `start`, or `start` if there is none.
pub(super) fn identifier_end(text: &str, start: usize) -> usize {
    match text[start..].chars().next() {
        Some(c) if c == '_' || is_id_start(c) => unicode_rest(text, start + c.len_utf8()),
        _ => start,
    }
}

/// Returns the end of the identifier that continues at byte `at`.
#[inline]
pub(super) fn identifier_rest(text: &str, at: usize) -> usize {
    let end = identifier_bytes(text.as_bytes(), at);
    if text.as_bytes().get(end).is_none_or(u8::is_ascii) { end } else { unicode_rest(text, end) }
}

/// Like [`identifier_rest`], for any characters.
#[cold]
fn unicode_rest(text: &str, at: usize) -> usize {
    text[at..].find(|c| c != '-' && !is_id_continue(c)).map_or(text.len(), |length| at + length)
}

/// What a byte outside of template text starts.
#[derive(Clone, Copy)]
pub(super) enum Class {
    /// Nothing: spaces and tabs are not part of any token.
    Blank,
    /// An identifier that starts with an ASCII letter or `_`.
    Letter,
    /// A token of this kind that consists of only this byte.
    Alone(TokenKind),
    /// A quoted template.
    Quote,
    /// Anything else. The following bytes decide.
    Other,
}

/// The class of each byte.
pub(super) static CLASSES: [Class; 256] = {
    use TokenKind as T;
    let mut table = [Class::Other; 256];
    table[b' ' as usize] = Class::Blank;
    table[b'\t' as usize] = Class::Blank;
    table[b'_' as usize] = Class::Letter;
    table[b'"' as usize] = Class::Quote;

    let mut letter = 0;
    while letter < 26 {
        table[(b'a' + letter) as usize] = Class::Letter;
        table[(b'A' + letter) as usize] = Class::Letter;
        letter += 1;
    }

    table[b'\n' as usize] = Class::Alone(T::Newline);
    table[b'[' as usize] = Class::Alone(T::OpenBracket);
    table[b']' as usize] = Class::Alone(T::CloseBracket);
    table[b'(' as usize] = Class::Alone(T::OpenParen);
    table[b')' as usize] = Class::Alone(T::CloseParen);
    table[b',' as usize] = Class::Alone(T::Comma);
    table[b'?' as usize] = Class::Alone(T::Question);
    table[b'*' as usize] = Class::Alone(T::Star);
    table[b'+' as usize] = Class::Alone(T::Plus);
    table[b'-' as usize] = Class::Alone(T::Minus);
    table[b'%' as usize] = Class::Alone(T::Percent);
    table
};
