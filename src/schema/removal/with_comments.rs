//! Removal of a native item together with its comments.

use super::tokens::{kind_at, offset_after, starts_line};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Returns the edit that removes the tokens of a native `item`, which include its comments. Its lines
/// are removed too, with the blank lines that would be left over.
pub(crate) fn removal_with_comments(text: &str, tokens: &[Token], item: Range<usize>) -> Edit {
    let mut lines = item.clone();
    if !starts_line(tokens, lines.end) && kind_at(tokens, lines.end) == Some(TokenKind::Newline) {
        lines.end += 1;
    }

    let has_own_lines = starts_line(tokens, lines.start)
        && (starts_line(tokens, lines.end) || lines.end == tokens.len());
    if !has_own_lines {
        return Edit::delete(tokens[item.start].span.to(tokens[item.end - 1].span));
    }

    let removed = with_leftover_blank_lines(tokens, lines);
    let start = offset_after(text, &tokens[..removed.start]);
    let end = offset_after(text, &tokens[..removed.end]);
    Edit::delete(Span::new(start, end))
}

/// Extends the tokens of whole `lines` by the blank lines that would otherwise be doubled, or be
/// left at the start or the end of the body.
fn with_leftover_blank_lines(tokens: &[Token], lines: Range<usize>) -> Range<usize> {
    let is_blank_line =
        |&index: &usize| tokens[index].kind == TokenKind::Newline && starts_line(tokens, index);
    let blank_lines_above = (0..lines.start).rev().take_while(is_blank_line).count();
    let blank_lines_below = (lines.end..tokens.len()).take_while(is_blank_line).count();

    let is_first_item = match &tokens[..lines.start - blank_lines_above] {
        // The item starts the file.
        [] => true,
        [.., previous, _line_end] => previous.kind == TokenKind::OpenBrace,
        // A comment in the first line is all that precedes the item.
        [_] => false,
    };
    let is_last_item = kind_at(tokens, lines.end + blank_lines_below)
        .is_none_or(|kind| kind == TokenKind::CloseBrace);

    let mut extended = lines;
    if is_last_item {
        extended.start -= blank_lines_above;
    }
    if is_first_item || blank_lines_above > 0 {
        extended.end += blank_lines_below;
    }
    extended
}
