//! Formatting of documents and parts of them.

use super::session::{Opened, Session};
use super::syntax::Syntax;
use crate::config::FmtSettings;
use crate::diagnostic::edit::Edit;
use crate::fmt::skip::skips_file;
use crate::span::Span;
use crate::syntax::comments::above;
use gen_lsp_types::{
    DocumentFormattingParams, DocumentOnTypeFormattingParams, DocumentRangeFormattingParams,
    TextEdit,
};
use std::ops::Range;

/// Formats a document. Returns `None` if it has syntax errors or is formatted already.
pub(super) fn document(
    session: &mut Session,
    params: &DocumentFormattingParams,
) -> Option<Vec<TextEdit>> {
    let opened = session.opened(&params.text_document)?;
    let formatted = opened.project.formatted_text(&opened.path, opened.text, None)?;
    Some(opened.positions.edits_to(&formatted))
}

/// Formats the top-level items that a range touches.
pub(super) fn range(
    session: &mut Session,
    params: &DocumentRangeFormattingParams,
) -> Option<Vec<TextEdit>> {
    let opened = session.opened(&params.text_document)?;
    let span = opened.positions.span(params.range);
    format_items(&opened, span, |part| {
        opened.project.formatted_text(&opened.path, &opened.text[part], None)
    })
}

/// Formats the top-level item that a typed `}` or line break is in or after. Items are not moved,
/// since the user may not have written all of them.
pub(super) fn on_type(
    session: &mut Session,
    params: &DocumentOnTypeFormattingParams,
) -> Option<Vec<TextEdit>> {
    let opened = session.opened(&params.text_document)?;
    let offset = opened.positions.offset(params.position);
    let before = opened.text[..offset].trim_end().len();
    let settings = FmtSettings { order: false, literals: false, blank_lines: false };
    format_items(&opened, Span::at(before), |part| {
        let old = &opened.text[part.clone()];
        let new = opened.project.formatted_text(&opened.path, old, Some(settings))?;
        let line = opened.text.get(part.start..offset)?.matches('\n').count();
        keep_blank_line(old, new, line)
    })
}

/// Returns `new` with this line of `old` if it is blank: the formatter empties it, but the user is
/// about to type there. Returns `None` if the line has moved.
fn keep_blank_line(old: &str, new: String, line: usize) -> Option<String> {
    let is_blank = |line: &str| line.trim().is_empty();
    let Some(blank) = old.split_inclusive('\n').nth(line).filter(|line| is_blank(line)) else {
        return Some(new);
    };

    let mut lines: Vec<&str> = new.split_inclusive('\n').collect();
    if lines.len() != old.lines().count() || !is_blank(lines[line]) {
        return None;
    }
    lines[line] = blank;
    Some(lines.concat())
}

/// Calls `format` with the lines of the top-level items that `span` touches, and returns the edits.
fn format_items(
    opened: &Opened<'_>,
    span: Span,
    format: impl FnOnce(Range<usize>) -> Option<String>,
) -> Option<Vec<TextEdit>> {
    let syntax = Syntax::if_native(opened)?;
    let tokens = syntax.tokens();
    if skips_file(opened.text, tokens) {
        return None;
    }
    let items = syntax.items(None).filter_map(|index| {
        let item = syntax.item(index);
        let own = syntax.span(item);
        // The comments above an item move with it, and can contain `rf-fmt: skip`.
        (own.start <= span.end && span.start <= own.end)
            .then(|| tokens[above(tokens, item.name)].span.to(own))
    });
    let items = items.reduce(Span::to)?.range();

    let start = opened.text[..items.start].rfind('\n').map_or(0, |at| at + 1);
    let end =
        opened.text[items.end..].find('\n').map_or(opened.text.len(), |at| items.end + at + 1);

    let formatted = format(start..end)?;
    let edits = super::positions::small_edits(&opened.text[start..end], &formatted);
    let shifted = |edit: Edit| Edit { span: edit.span.shifted(start as u32), ..edit };
    Some(edits.into_iter().map(|edit| opened.positions.edit(&shifted(edit))).collect())
}
