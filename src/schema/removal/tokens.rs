//! Questions about lines and bodies in the tokens of a native file.

use crate::source::text::strip_bom;
use crate::syntax::token::{Token, TokenKind};

/// Returns the index of the token after the innermost brace that is open at `inner_index`, or 0.
pub(super) fn body_start(tokens: &[Token], inner_index: usize) -> usize {
    let mut depth = 0_i32;
    for index in (0..inner_index).rev() {
        depth += tokens[index].kind.nesting();
        if depth > 0 {
            return index + 1;
        }
    }
    0
}

pub(super) fn kind_at(tokens: &[Token], index: usize) -> Option<TokenKind> {
    tokens.get(index).map(|token| token.kind)
}

pub(super) fn starts_line(tokens: &[Token], index: usize) -> bool {
    index == 0 || tokens[index - 1].kind.ends_line()
}

/// Returns the offset after the `leading` tokens of `text`. A byte order mark is always skipped.
pub(super) fn offset_after(text: &str, leading: &[Token]) -> usize {
    match leading.last() {
        Some(token) => token.span.end as usize,
        None => text.len() - strip_bom(text).len(),
    }
}
