//! Recognizes valid expressions that hcl-edit would misread, or would take too long to parse.

use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::text::is_name_part;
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

/// Checks whether hcl-edit may misread the end of a heredoc in `text`.
#[inline]
pub(super) fn has_misread_heredoc(text: &str) -> bool {
    // Most texts are ruled out without lexing them.
    if !text.contains("<<") {
        return false;
    }

    // The lexer only recognizes a closing line with a line break after it.
    let text = format!("{text}\n");
    let tokens = lex(&text);

    // The markers of the open heredocs.
    let mut markers = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        let is_misread = match token.kind {
            // The heredoc has no lines, so a later line with its marker would be taken for its end.
            TokenKind::OpenHeredoc => {
                let marker = token.text(&text).trim_start_matches(['<', '-']).trim_end();
                markers.push(marker);
                tokens.get(index + 1).is_some_and(|next| {
                    next.kind == TokenKind::CloseHeredoc && {
                        let rest = &text[next.span.end as usize..];
                        rest.contains("<<") || rest.contains(marker)
                    }
                })
            }
            // A line starts with the marker and continues.
            TokenKind::HeredocText => {
                markers.last().is_some_and(|marker| starts_any_line(marker, token.text(&text)))
            }
            // The closing line has white space other than spaces and tabs.
            TokenKind::CloseHeredoc => {
                let closing_line = token.text(&text).trim_matches([' ', '\t']);
                markers.pop().is_some_and(|marker| closing_line != marker)
            }
            _ => false,
        };
        if is_misread {
            return true;
        }
    }
    false
}

/// Checks whether `marker` is the first word of a line in `text`.
fn starts_any_line(marker: &str, text: &str) -> bool {
    text.lines()
        .filter_map(|line| line.trim_start().strip_prefix(marker))
        .any(|rest| !rest.starts_with(is_name_part))
}

/// Checks whether `text` may contain a number with an exponent right after its point. hcl-edit
/// reads `1.e3` as an access to `e3`.
#[inline]
pub(super) fn may_have_bare_exponent(text: &str) -> bool {
    let bytes = text.as_bytes();
    memchr_iter(b'.', bytes)
        .any(|point| point > 0 && matches!(bytes[point - 1..], [b'0'..=b'9', _, b'e' | b'E', ..]))
}
