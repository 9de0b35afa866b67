//! Requests about the structure of a document: folding and selection ranges.

use super::positions::PositionIndex;
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::span::Span;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    FoldingRange, FoldingRangeKind, FoldingRangeParams, SelectionRange, SelectionRangeParams,
};
use std::cmp::Reverse;

/// Maximum number of selection ranges for one position. They are nested, and so are their messages.
const MAX_DEPTH: usize = 64;

/// Returns the ranges of blocks, collections, heredocs and comments with several lines.
pub(super) fn folding_ranges(
    session: &mut Session,
    params: &FoldingRangeParams,
) -> Option<Vec<FoldingRange>> {
    let document = session.document(&params.text_document)?;
    let syntax = DocumentSyntax::if_native(&document)?;
    let positions = &document.positions;

    let mut ranges = Vec::new();
    for group in bracket_spans(&syntax) {
        let closing_line = positions.position(group.end as usize - 1).line;
        ranges.push(FoldingRange {
            start_line: positions.position(group.start as usize).line,
            // The line with the closing bracket stays visible.
            end_line: closing_line.saturating_sub(1),
            ..FoldingRange::default()
        });
    }
    ranges.extend(comment_ranges(&syntax, positions));

    ranges.retain(|range| range.start_line < range.end_line);
    Some(ranges)
}

/// Returns a range for each run of comments on consecutive lines.
fn comment_ranges(syntax: &DocumentSyntax<'_>, positions: &PositionIndex<'_>) -> Vec<FoldingRange> {
    let mut ranges = Vec::new();
    let mut current_run: Option<FoldingRange> = None;

    for token in syntax.tokens().iter().filter(|token| token.kind != TokenKind::Newline) {
        if !token.kind.is_comment() {
            ranges.extend(current_run.take());
            continue;
        }

        // A line comment includes its line break.
        let span = token.span.range();
        let end = if token.kind == TokenKind::LineComment { span.end - 1 } else { span.end };
        let start_line = positions.position(span.start).line;
        let end_line = positions.position(end).line;

        if let Some(run) = &mut current_run
            && run.end_line + 1 == start_line
        {
            run.end_line = end_line;
        } else {
            let kind = Some(FoldingRangeKind::Comment);
            let new_run = FoldingRange { start_line, end_line, kind, ..FoldingRange::default() };
            ranges.extend(current_run.replace(new_run));
        }
    }

    ranges.extend(current_run);
    ranges
}

/// Returns for each position the ranges that contain it, from the inside to the outside: token,
/// value in brackets, attribute, blocks and file.
pub(super) fn selection_ranges(
    session: &mut Session,
    params: &SelectionRangeParams,
) -> Option<Vec<SelectionRange>> {
    let document = session.document(&params.text_document)?;
    let syntax = DocumentSyntax::if_native(&document)?;
    let selectable = selectable_spans(&syntax);

    let mut ranges = Vec::new();
    for &position in &params.positions {
        let offset = document.positions.offset(position);
        let token = syntax.token_at(offset).map(|token| token.span);
        let spans = selectable.iter().copied().chain(token).filter(|span| span.reaches(offset));
        ranges.push(nest(spans.collect(), &document.positions));
    }
    Some(ranges)
}

/// Returns the spans of the file, of all items with their headers and contents, and of all brackets.
fn selectable_spans(syntax: &DocumentSyntax<'_>) -> Vec<Span> {
    let tokens = syntax.tokens();
    let mut spans = vec![Span::new(0, syntax.text.len())];

    for item in syntax.all_items() {
        let content = item.inside(tokens);
        if !content.is_empty() {
            spans.push(tokens[content.start].span.to(tokens[content.end - 1].span));
        }
        spans.extend([item.header(tokens), syntax.span(item)]);
    }

    spans.extend(bracket_spans(syntax));
    spans
}

/// Returns the smallest of the spans around a position, with the larger spans as its parents.
fn nest(mut spans: Vec<Span>, positions: &PositionIndex<'_>) -> SelectionRange {
    spans.sort_by_key(|span| Reverse(span.len()));
    spans.drain(..spans.len().saturating_sub(MAX_DEPTH));

    // Each range has to be inside its parent, and smaller.
    spans.dedup_by(|span, parent| span == parent || !parent.covers(*span));

    let mut innermost = None;
    for span in spans {
        let parent = innermost.map(Box::new);
        innermost = Some(SelectionRange { range: positions.range(span), parent });
    }
    innermost.unwrap_or_default()
}

/// Returns the spans from each opening bracket, quote or heredoc marker to its closing token.
fn bracket_spans(syntax: &DocumentSyntax<'_>) -> Vec<Span> {
    let mut openings = Vec::new();
    let mut spans = Vec::new();

    for token in syntax.tokens() {
        if token.kind.opens_group() {
            openings.push(token.span);
        } else if token.kind.closes_group()
            && let Some(opening) = openings.pop()
        {
            spans.push(opening.to(token.span));
        }
    }
    spans
}
