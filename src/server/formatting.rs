//! Formatting of documents and parts of them.

use super::session::{DocumentContext, Session};
use super::syntax::DocumentSyntax;
use super::text_edits::small_edits;
use crate::fmt::canonical::Options;
use crate::fmt::skip::skips_file;
use crate::span::Span;
use crate::syntax::comments::above;
use gen_lsp_types::{
    DocumentFormattingParams, DocumentOnTypeFormattingParams, DocumentRangeFormattingParams,
    TextEdit,
};
use std::ops::Range;

/// Formats a document. Returns `None` if it has syntax errors or is formatted already.
pub(super) fn format_document(
    session: &mut Session,
    params: &DocumentFormattingParams,
) -> Option<Vec<TextEdit>> {
    let document = session.document(&params.text_document)?;
    let formatted = document.project.formatted_text(&document.path, document.text, None)?;
    Some(document.positions.edits_to(&formatted))
}

/// Formats the top-level items that a range touches.
pub(super) fn format_range(
    session: &mut Session,
    params: &DocumentRangeFormattingParams,
) -> Option<Vec<TextEdit>> {
    let document = session.document(&params.text_document)?;
    let span = document.positions.span(params.range);
    format_items(&document, span, |lines| {
        document.project.formatted_items(&document.path, &document.text[lines])
    })
}

/// Formats the top-level item that a typed `}` or line break is in or after. Items are not moved,
/// since the user may not have written all of them.
pub(super) fn format_on_type(
    session: &mut Session,
    params: &DocumentOnTypeFormattingParams,
) -> Option<Vec<TextEdit>> {
    let document = session.document(&params.text_document)?;
    let offset = document.positions.offset(params.position);
    let end_of_code = document.text[..offset].trim_end().len();
    let settings = Options { canonical: false, order: false, literals: false, blank_lines: false };

    format_items(&document, Span::at(end_of_code), |lines| {
        let old = &document.text[lines.clone()];
        let new = document.project.formatted_text(&document.path, old, Some(settings))?;
        let cursor_line = document.text.get(lines.start..offset)?.matches('\n').count();
        keep_blank_line(old, new, cursor_line)
    })
}

/// Restores the line of the cursor in `new` if it is blank in `old`: the formatter empties it, but the
/// user is about to type there. Returns `None` if the line has moved.
fn keep_blank_line(old: &str, new: String, cursor_line: usize) -> Option<String> {
    let old_line = match old.split_inclusive('\n').nth(cursor_line) {
        Some(line) if line.trim().is_empty() => line,
        _ => return Some(new),
    };

    let mut new_lines: Vec<&str> = new.split_inclusive('\n').collect();
    if new_lines.len() != old.lines().count() || !new_lines[cursor_line].trim().is_empty() {
        return None;
    }

    new_lines[cursor_line] = old_line;
    Some(new_lines.concat())
}

/// Calls `format` with the lines of the top-level items that `span` touches, and returns the edits.
fn format_items(
    document: &DocumentContext<'_>,
    span: Span,
    format: impl FnOnce(Range<usize>) -> Option<String>,
) -> Option<Vec<TextEdit>> {
    let syntax = DocumentSyntax::if_native(document)?;
    if skips_file(document.text, syntax.tokens()) {
        return None;
    }

    let lines = whole_lines(document.text, touched_items(&syntax, span)?);
    let formatted = format(lines.range())?;

    let mut edits = Vec::new();
    for mut edit in small_edits(&document.text[lines.range()], &formatted) {
        edit.span = edit.span.shifted(lines.start);
        edits.push(document.positions.edit(&edit));
    }
    Some(edits)
}

/// Returns the span from the first to the last top-level item that `span` touches.
///
/// It includes the comments above the first item, since they move with it and can contain `rf-fmt: skip`.
fn touched_items(syntax: &DocumentSyntax<'_>, span: Span) -> Option<Span> {
    let tokens = syntax.tokens();
    let is_touched = |item_span: Span| item_span.start <= span.end && span.start <= item_span.end;

    syntax
        .body(None)
        .filter(|item| is_touched(syntax.span(item)))
        .map(|item| tokens[above(tokens, item.name)].span.to(syntax.span(item)))
        .reduce(Span::to)
}

/// Extends a span to the start of its first line, and past the line break of its last line.
fn whole_lines(text: &str, span: Span) -> Span {
    let Range { start, end } = span.range();
    let line_start = text[..start].rfind('\n').map_or(0, |line_break| line_break + 1);
    let line_end = text[end..].find('\n').map_or(text.len(), |distance| end + distance + 1);
    Span::new(line_start, line_end)
}
