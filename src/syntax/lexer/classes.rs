//! Character classes: what a byte can start, and the characters of identifiers.

use crate::syntax::byte_scan::ascii_identifier_end;
use crate::syntax::token::TokenKind;

/// What a byte outside of template text starts.
#[derive(Clone, Copy)]
pub(super) enum ByteClass {
    /// Nothing: spaces and tabs are not part of any token.
    Blank,
    /// An identifier that starts with an ASCII letter or `_`.
    Letter,
    /// A token of this kind that consists of only this byte.
    Token(TokenKind),
    /// A quoted template.
    Quote,
    /// Anything else. The following bytes decide.
    Other,
}

/// The class of each byte.
pub(super) static BYTE_CLASSES: [ByteClass; 256] = {
    let mut table = [ByteClass::Other; 256];
    table[b' ' as usize] = ByteClass::Blank;
    table[b'\t' as usize] = ByteClass::Blank;
    table[b'_' as usize] = ByteClass::Letter;
    table[b'"' as usize] = ByteClass::Quote;

    let mut letter = 0;
    while letter < 26 {
        table[(b'a' + letter) as usize] = ByteClass::Letter;
        table[(b'A' + letter) as usize] = ByteClass::Letter;
        letter += 1;
    }

    table[b'\n' as usize] = ByteClass::Token(TokenKind::Newline);
    table[b'[' as usize] = ByteClass::Token(TokenKind::OpenBracket);
    table[b']' as usize] = ByteClass::Token(TokenKind::CloseBracket);
    table[b'(' as usize] = ByteClass::Token(TokenKind::OpenParen);
    table[b')' as usize] = ByteClass::Token(TokenKind::CloseParen);
    table[b',' as usize] = ByteClass::Token(TokenKind::Comma);
    table[b'?' as usize] = ByteClass::Token(TokenKind::Question);
    table[b'*' as usize] = ByteClass::Token(TokenKind::Star);
    table[b'+' as usize] = ByteClass::Token(TokenKind::Plus);
    table[b'-' as usize] = ByteClass::Token(TokenKind::Minus);
    table[b'%' as usize] = ByteClass::Token(TokenKind::Percent);
    table
};

/// Returns the end of the identifier at `start`, or `start` if there is none.
pub(super) fn identifier_end(text: &str, start: usize) -> usize {
    match text[start..].chars().next() {
        Some(first) if first == '_' || is_id_start(first) => {
            continue_unicode_identifier(text, start + first.len_utf8())
        }
        _ => start,
    }
}

/// Returns the end of an identifier that has started before `offset`.
#[inline]
pub(super) fn continue_identifier(text: &str, offset: usize) -> usize {
    let ascii_end = ascii_identifier_end(text.as_bytes(), offset);
    if text.as_bytes().get(ascii_end).is_none_or(u8::is_ascii) {
        ascii_end
    } else {
        continue_unicode_identifier(text, ascii_end)
    }
}

/// Like [`continue_identifier`], without the fast path for ASCII.
#[cold]
fn continue_unicode_identifier(text: &str, offset: usize) -> usize {
    match text[offset..].find(|c| c != '-' && !is_id_continue(c)) {
        Some(length) => offset + length,
        None => text.len(),
    }
}

/// Checks whether `c` is in `ID_Start`. This is `XID_Start`, which `unicode-ident` provides, and
/// the characters that are excluded there because of normalization.
fn is_id_start(c: char) -> bool {
    unicode_ident::is_xid_start(c)
        || changes_in_nfkc(c)
        || matches!(c, '\u{e33}' | '\u{eb3}' | '\u{ff9e}' | '\u{ff9f}')
}

/// Checks whether `c` is in `ID_Continue`, without the joiners and middle dots that were added in
/// Unicode 15.1. HCL does not accept them.
fn is_id_continue(c: char) -> bool {
    if matches!(c, '\u{200c}' | '\u{200d}' | '\u{30fb}' | '\u{ff65}') {
        return false;
    }
    unicode_ident::is_xid_continue(c) || changes_in_nfkc(c)
}

/// Checks whether `c` is in `ID_Start`, but not in `XID_Start` or `XID_Continue`.
fn changes_in_nfkc(c: char) -> bool {
    matches!(c, '\u{37a}' | '\u{309b}' | '\u{309c}' | '\u{fdfa}' | '\u{fdfb}')
        || matches!(c, '\u{fc5e}'..='\u{fc63}')
        || matches!(c, '\u{fe70}' | '\u{fe72}' | '\u{fe74}' | '\u{fe76}')
        || matches!(c, '\u{fe78}' | '\u{fe7a}' | '\u{fe7c}' | '\u{fe7e}')
}
