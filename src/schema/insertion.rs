//! The edits that add an item to a block, or to the object in an attribute.

use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{OrRefusal, Refusal};
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

#[derive(Clone, Copy)]
pub(crate) enum Position {
    First,
    /// Above the item that starts at this offset, and above its comments.
    Above(u32),
    Last,
}

/// Returns the text of a block or an object with a `body`.
pub(crate) fn block_around(header: &str, body: &str) -> String {
    format!("{header} {{\n  {}\n}}", body.replace('\n', "\n  "))
}

/// Returns the edits that put the lines of `code` between the braces of `parent`, or the reason why there are none.
pub(crate) fn insert_into(
    parent: Node<'_>,
    code: &str,
    position: Position,
) -> OrRefusal<Vec<Edit>> {
    let Document::Native { text, tokens, .. } = parent.document() else {
        return Err(Refusal::UnusualLayout);
    };
    let index_at = |offset| tokens.partition_point(|token| token.span.start < offset);
    let own = &tokens[index_at(parent.extent().start)..index_at(parent.extent().end)];
    let open = own
        .iter()
        .find(|token| token.kind == TokenKind::OpenBrace)
        .ok_or(Refusal::UnusualLayout)?
        .span;
    let close = own
        .last()
        .filter(|token| token.kind == TokenKind::CloseBrace)
        .ok_or(Refusal::UnusualLayout)?
        .span;

    let inside = &tokens[index_at(open.end)..index_at(close.start)];
    let first = inside.iter().find(|token| !is_trivia(token.kind));
    let has_lines =
        inside.iter().take_while(|token| is_trivia(token.kind)).any(|token| token.kind.ends_line());

    let (outer, end) = (indent_at(text, open.start), line_break(text));
    let inner = first
        .filter(|_| has_lines)
        .map_or_else(|| format!("{outer}  "), |first| indent_at(text, first.span.start).to_owned());
    let lines = format!("{inner}{}{end}", code.replace('\n', &format!("{end}{inner}")));

    if has_lines {
        let next = match position {
            Position::First => first.map_or(close.start, |first| first.span.start),
            Position::Above(offset) => offset,
            Position::Last => close.start,
        };
        let gap = tokens[..index_at(next)].iter().rev().take_while(|token| is_trivia(token.kind));
        let line_end =
            gap.filter(|token| token.kind.ends_line()).last().ok_or(Refusal::UnusualLayout)?;
        return Ok(vec![Edit::insert(line_end.span.end as usize, lines)]);
    }

    // Braces in one line get lines of their own, since such a block can only have one attribute.
    let Some((first, last)) = inside.first().zip(inside.last()) else {
        return Ok(vec![Edit::replace(
            Span { start: open.end, end: close.start },
            format!("{end}{lines}{outer}"),
        )]);
    };
    if is_trivia(first.kind) || is_trivia(last.kind) {
        return Err(Refusal::UnusualLayout);
    }
    let (above, below) =
        if matches!(position, Position::Last) { ("", &*lines) } else { (&*lines, "") };
    Ok(vec![
        Edit::replace(
            Span { start: open.end, end: first.span.start },
            format!("{end}{above}{inner}"),
        ),
        Edit::replace(
            Span { start: last.span.end, end: close.start },
            format!("{end}{below}{outer}"),
        ),
    ])
}
