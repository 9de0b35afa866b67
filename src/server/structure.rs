//! Requests about the structure of a document: folding and selection ranges.

use super::positions::Positions;
use super::session::Session;
use super::syntax::Syntax;
use crate::sort;
use crate::span::Span;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    FoldingRange, FoldingRangeKind, FoldingRangeParams, SelectionRange, SelectionRangeParams,
};

/// Maximum number of selection ranges for one position. They are nested, and so are their messages.
const MAX_DEPTH: usize = 64;

/// Returns the ranges of blocks, collections, heredocs and comments with several lines.
pub(super) fn folding(
    session: &mut Session,
    params: &FoldingRangeParams,
) -> Option<Vec<FoldingRange>> {
    let opened = session.opened(&params.text_document)?;
    let syntax = Syntax::if_native(&opened)?;
    let line = |offset: u32| opened.positions.position(offset as usize).line;
    let mut ranges = Vec::new();
    let mut add = |start_line: u32, end_line: u32, kind| {
        if start_line < end_line {
            ranges.push(FoldingRange { start_line, end_line, kind, ..FoldingRange::default() });
        }
    };

    for bracket in brackets(&syntax) {
        // The line with the closing bracket stays visible.
        add(line(bracket.start), line(bracket.end - 1).saturating_sub(1), None);
    }

    // The lines of consecutive comments.
    let mut comment: Option<(u32, u32)> = None;
    for token in syntax.tokens().iter().filter(|token| token.kind != TokenKind::Newline) {
        let first = line(token.span.start);
        let last = line(token.span.end - u32::from(token.kind == TokenKind::LineComment));
        match &mut comment {
            Some((_, end)) if token.kind.is_comment() && *end + 1 == first => *end = last,
            _ => {
                if let Some((start, end)) = comment.take() {
                    add(start, end, Some(FoldingRangeKind::Comment));
                }
                comment = token.kind.is_comment().then_some((first, last));
            }
        }
    }
    if let Some((start, end)) = comment {
        add(start, end, Some(FoldingRangeKind::Comment));
    }
    Some(ranges)
}

/// Returns for each position the ranges that contain it, from the inside to the outside: token,
/// value in brackets, attribute, blocks and file.
pub(super) fn selection(
    session: &mut Session,
    params: &SelectionRangeParams,
) -> Option<Vec<SelectionRange>> {
    let opened = session.opened(&params.text_document)?;
    let syntax = Syntax::if_native(&opened)?;

    let mut spans = vec![Span::new(0, opened.text.len())];
    for item in syntax.all_items() {
        let inside = &syntax.tokens()[item.inside(syntax.tokens())];
        spans.extend(inside.first().map(|first| first.span.to(inside[inside.len() - 1].span)));
        spans.extend([syntax.header(item), syntax.span(item)]);
    }
    spans.extend(brackets(&syntax));

    let select = |position| {
        let offset = opened.positions.offset(position);
        let token = syntax.token_at(offset).map(|token| token.span);
        let around = spans.iter().copied().chain(token).filter(|span| span.reaches(offset));
        nest(around.collect(), &opened.positions)
    };
    Some(params.positions.iter().copied().map(select).collect())
}

/// Returns the smallest of the spans `around` a position, with the larger ones as its parents.
fn nest(mut around: Vec<Span>, positions: &Positions<'_>) -> SelectionRange {
    sort::by_key(&mut around, |span| std::cmp::Reverse(span.len()));
    around.drain(..around.len().saturating_sub(MAX_DEPTH));

    let mut range = SelectionRange::default();
    let mut outer: Option<Span> = None;
    for span in around {
        // A range must contain the next one.
        if outer.is_some_and(|outer| outer == span || !outer.covers(span)) {
            continue;
        }
        let parent = outer.is_some().then(|| Box::new(range));
        range = SelectionRange { range: positions.range(span), parent };
        outer = Some(span);
    }
    range
}

/// Returns the spans from each opening bracket, quote or heredoc marker to the closing one.
fn brackets(syntax: &Syntax<'_>) -> Vec<Span> {
    let mut open = Vec::new();
    let mut found = Vec::new();
    for token in syntax.tokens() {
        if token.kind.opens_group() {
            open.push(token.span);
        } else if token.kind.closes_group() {
            found.extend(open.pop().map(|start: Span| start.to(token.span)));
        }
    }
    found
}
