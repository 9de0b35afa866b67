//! Removing a comment of native syntax, together with the whitespace that only it needs.

use crate::diagnostic::edit::Edit;
use crate::source::text::{BOM, has_bom};
use crate::span::Span;
use crate::syntax::token::{Token, TokenKind};
use crate::text::strip_line_break;

/// Returns the edit that removes the comment token at `index`: with its line if there is nothing
/// else on it, otherwise with the spaces that separate it from the code.
pub(super) fn remove_comment(text: &str, tokens: &[Token], index: usize) -> Edit {
    let comment = tokens[index];
    let previous = tokens[..index].last();
    let begins_line = previous.is_none_or(|token| token.kind.ends_line());

    let previous_end = match previous {
        Some(token) => token.span.end,
        // A byte order mark is not part of a token.
        None if has_bom(text) => BOM.len_utf8() as u32,
        None => 0,
    };
    let with_leading_spaces = Span { start: previous_end, end: comment.span.end };

    // A line comment includes its line break, which has to stay after code: `a = 1 # comment`.
    if comment.kind == TokenKind::LineComment {
        if begins_line {
            return Edit::delete(with_leading_spaces);
        }
        let length = strip_line_break(comment.text(text)).len() as u32;
        return Edit::delete(Span { start: previous_end, end: comment.span.start + length });
    }

    let Some(next) = tokens.get(index + 1) else { return Edit::delete(with_leading_spaces) };
    let ends_line = next.kind == TokenKind::Newline;

    if begins_line && ends_line {
        Edit::delete(with_leading_spaces.to(next.span))
    } else if begins_line {
        // The code keeps the indentation of the comment: `/* comment */ a = 1`.
        Edit::delete(Span { start: comment.span.start, end: next.span.start })
    } else if !ends_line && next.span.start == comment.span.end {
        // A space keeps the tokens around the comment separate: `a/* comment */b {}`.
        Edit::replace(with_leading_spaces, " ")
    } else {
        Edit::delete(with_leading_spaces)
    }
}
