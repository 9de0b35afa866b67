//! Removes native items, with their lines and the blank lines that would be left over.

use super::Comments;
use super::comments::{comments_in, keeping_comments};
use super::layout::{body_start, ends_at_newline, kind_at, offset_after, starts_line, tokens_in};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Returns the edits that remove the items with these `extents`. Adjacent items are removed by one edit.
pub(super) fn remove_native(
    document: Document<'_>,
    extents: impl IntoIterator<Item = Span>,
    comments: Comments,
) -> Option<Vec<Edit>> {
    let Document::Native { text, tokens, .. } = document else { return None };

    let mut edits = Vec::new();
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for extent in extents {
        let item = tokens_in(tokens, extent);
        let has_comments = || !comments_in(tokens, extent).is_empty();
        let range = match comments {
            Comments::Refuse | Comments::Keep
                if is_repeated_attribute(text, tokens, item.start) =>
            {
                return None;
            }
            Comments::Refuse if has_comments() || is_near_comment(tokens, &item) => return None,
            Comments::Keep if has_comments() => {
                // The item's own line ending stays, so a line comment doesn't need another.
                let kept = keeping_comments(document, extent, "")?.edit;
                edits.push(Edit::replace(kept.span, kept.text.trim_end_matches(['\r', '\n'])));
                continue;
            }
            Comments::TakeAlong => with_comments(tokens, extent),
            Comments::Refuse | Comments::Keep | Comments::TakeInside => item,
        };

        if let Some(previous) = ranges.last_mut()
            && tokens[previous.end..range.start]
                .iter()
                .all(|token| token.kind == TokenKind::Newline)
        {
            previous.end = range.end;
        } else {
            ranges.push(range);
        }
    }

    for range in ranges {
        edits.push(Edit::delete(span_to_delete(text, tokens, range)?));
    }
    Some(edits)
}

/// Returns the span of the tokens of an `item`, with the whitespace that would be left over without them.
fn span_to_delete(text: &str, tokens: &[Token], item: Range<usize>) -> Option<Span> {
    let between = |range: Range<usize>| {
        Span::new(
            offset_after(text, &tokens[..range.start]),
            offset_after(text, &tokens[..range.end]),
        )
    };

    // A line comment includes its line break.
    let ends_with_comment = starts_line(tokens, item.end);
    if starts_line(tokens, item.start) && (ends_with_comment || ends_at_newline(tokens, item.end)) {
        let end = if ends_with_comment { item.end } else { tokens.len().min(item.end + 1) };
        return Some(between(with_leftover_blank_lines(tokens, item.start..end)));
    }

    let previous = item.start.checked_sub(1).map(|index| tokens[index].kind);
    match (previous, tokens.get(item.end)) {
        // b { a = 1 }
        (Some(TokenKind::OpenBrace), Some(next)) if next.kind == TokenKind::CloseBrace => {
            Some(Span { end: next.span.start, ..between(item) })
        }
        // In `a = 1 # why`, the comment takes the place of the item.
        (_, Some(next)) if next.kind.is_comment() => {
            Some(Span { start: tokens[item.start].span.start, end: next.span.start })
        }
        // /* why */ a = 1
        (Some(TokenKind::BlockComment), next)
            if next.is_none_or(|it| it.kind != TokenKind::Comma) =>
        {
            Some(between(item))
        }
        // The entry of an object, with its neighbors or its comma.
        _ => None,
    }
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

/// Checks whether the body around the item that starts with the token `name_index` has another `name =` with its name.
pub(super) fn is_repeated_attribute(text: &str, tokens: &[Token], name_index: usize) -> bool {
    let Some(name) = tokens.get(name_index) else { return false };

    let mut depth = 0_i32;
    for (index, token) in tokens.iter().enumerate().skip(body_start(tokens, name_index)) {
        depth += token.kind.nesting();
        if depth < 0 {
            break;
        }

        let is_other_attribute = depth == 0
            && index != name_index
            && token.kind == TokenKind::Identifier
            && kind_at(tokens, index + 1) == Some(TokenKind::Equal);
        if is_other_attribute && token.text(text) == name.text(text) {
            return true;
        }
    }
    false
}

/// Checks whether a comment outside an `item` belongs to it, or could end up next to another item without it. The
/// formatter moves comments together with the items next to them.
fn is_near_comment(tokens: &[Token], item: &Range<usize>) -> bool {
    let neighbors =
        [tokens[..item.start].last(), tokens.get(item.end)].map(|it| it.map(|token| token.kind));
    if neighbors[0] == Some(TokenKind::BlockComment)
        || neighbors[1].is_some_and(TokenKind::is_comment)
    {
        return true;
    }

    let above = tokens[..item.start].iter().rposition(|token| token.kind != TokenKind::Newline);
    ends_with_comment_line(&tokens[..above.map_or(0, |last| last + 1)])
        || has_detached_comments(tokens, item.start)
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
