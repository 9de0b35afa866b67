//! Removal of a native item, unless a comment would be lost or could end up next to another item.
//!
//! ```hcl
//! a = 1 # This comment belongs to `a`, so `a` is kept.
//!
//! b = 2
//! ```
//!
//! The removal of `b` includes its line and the blank line above it.

use super::tokens::{body_start, offset_after, starts_line};
use crate::span::Span;
use crate::syntax::token::{Token, TokenKind};

/// Returns the span that has to be deleted to remove the native item at `span`.
pub(super) fn native_span_to_remove(text: &str, tokens: &[Token], span: Span) -> Option<Span> {
    let item_start = tokens.partition_point(|token| token.span.start < span.start);
    let item_end = tokens.partition_point(|token| token.span.end <= span.end);
    if tokens.get(item_start..item_end)?.iter().any(|token| token.kind.is_comment()) {
        return None;
    }

    let preceding = &tokens[..item_start];
    let next = tokens.get(item_end);

    // b { a = 1 }
    if let (Some(open), Some(close)) = (preceding.last(), next)
        && open.kind == TokenKind::OpenBrace
        && close.kind == TokenKind::CloseBrace
    {
        return Some(Span { start: open.span.end, end: close.span.start });
    }

    let has_own_lines = starts_line(tokens, item_start)
        && next.is_none_or(|token| token.kind == TokenKind::Newline);
    if !has_own_lines {
        return None;
    }

    // Remove blank lines above too, since they separate the item from the previous item.
    let newline_count =
        preceding.iter().rev().take_while(|token| token.kind == TokenKind::Newline).count();
    let (above, newlines) = preceding.split_at(item_start - newline_count);
    if ends_with_comment_line(above) || has_detached_comments(tokens, item_start) {
        return None;
    }

    let start = match above.last() {
        // Keep the line break of the previous line. A line comment contains its line break.
        Some(last) if last.kind != TokenKind::LineComment => newlines.first()?.span.end as usize,
        _ => offset_after(text, above),
    };
    let end = next.map_or(text.len(), |newline| newline.span.end as usize);
    Some(Span::new(start, end))
}

/// Checks whether `tokens` end with a comment that does not follow code in its line.
fn ends_with_comment_line(tokens: &[Token]) -> bool {
    let comment_count = tokens.iter().rev().take_while(|token| token.kind.is_comment()).count();
    let first_comment = tokens.len() - comment_count;

    (first_comment..tokens.len()).any(|index| starts_line(tokens, index))
}

/// Checks whether the body around the token at `inner_index` has a comment that a blank line
/// separates from the item below. Sorting the items can move such a comment next to another item.
///
/// ```hcl
/// a = 1
/// # A detached comment.
///
/// b = 2
/// ```
fn has_detached_comments(tokens: &[Token], inner_index: usize) -> bool {
    let mut depth = 0_i32;
    let mut follows_comment = false;
    let mut follows_detached_comment = false;

    for (index, token) in tokens.iter().enumerate().skip(body_start(tokens, inner_index)) {
        if depth == 0 && token.kind.closes() {
            break;
        }

        depth += token.kind.nesting();
        let is_nested = depth > 0 || token.kind.closes();
        if is_nested {
            follows_comment = false;
        } else if token.kind == TokenKind::Newline {
            let is_blank_line = starts_line(tokens, index);
            follows_detached_comment |= follows_comment && is_blank_line;
        } else if token.kind.is_comment() {
            // A comment on the same line as the opening brace belongs to the block.
            follows_comment |= starts_line(tokens, index);
        } else if follows_detached_comment {
            return true;
        } else {
            follows_comment = false;
        }
    }
    false
}
