//! Recognizes valid expressions that hcl-edit would misread, or would take too long to parse.

use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use memchr::{memchr_iter, memchr2_iter};

/// Maximum number of keys in a parsed object, since hcl-edit takes quadratic time for them.
pub(crate) const MAX_KEYS: usize = 2_000;

/// Checks whether an object in `text` has more than [`MAX_KEYS`] keys.
#[inline]
pub(crate) fn has_large_object(text: &str) -> bool {
    // Most texts are ruled out without lexing them. A key and its value take at least four bytes, one
    // of which separates them.
    if text.len() <= 4 * MAX_KEYS || memchr2_iter(b'=', b':', text.as_bytes()).count() <= MAX_KEYS {
        return false;
    }

    // The number of separators in each open bracket.
    let mut key_counts = vec![0_usize];
    for token in lex(text) {
        if token.kind.opens() {
            key_counts.push(0);
        } else if token.kind.closes() {
            key_counts.pop();
        } else if matches!(token.kind, TokenKind::Equal | TokenKind::Colon)
            && let Some(key_count) = key_counts.last_mut()
        {
            *key_count += 1;
            if *key_count > MAX_KEYS {
                return true;
            }
        }
    }
    false
}

/// Checks whether `text` may contain a number with an exponent right after its point. hcl-edit
/// reads `1.e3` as an access to `e3`.
#[inline]
pub(super) fn may_have_bare_exponent(text: &str) -> bool {
    let bytes = text.as_bytes();
    memchr_iter(b'.', bytes)
        .any(|point| point > 0 && matches!(bytes[point - 1..], [b'0'..=b'9', _, b'e' | b'E', ..]))
}
