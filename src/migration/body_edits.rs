//! The edits that replace, append and remove the items of a body.

use super::fragment::format_and_indent;
use super::item::{extent_with_comments, file_tokens, start_of_indent, starts_line, with_heading};
use crate::diagnostic::edit::Edit;
use crate::schema::removal::removal_with_comments;
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Node;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// The items that come last in a block by convention.
const LAST_ITEMS: [&str; 2] = ["lifecycle", "depends_on"];

/// What separates new code from the existing items of a block.
#[derive(Clone, Copy)]
pub(super) enum ItemSpacing {
    None,
    BlankLine,
}

/// Returns the edit that replaces an item and its comments with unformatted `code`.
pub(super) fn replace_item(item: Node<'_>, code: &str) -> Option<Edit> {
    if !starts_line(item) {
        return None;
    }

    let span = extent_with_comments(item);
    let indent = indent_at(item.document().text(), span.start);
    Some(Edit::replace(span, format_and_indent(code, indent)?))
}

/// Returns the edit that adds unformatted `code` at the end of a block, but before its [`LAST_ITEMS`].
pub(super) fn append_to_block(block: Node<'_>, code: &str, spacing: ItemSpacing) -> Option<Edit> {
    let text = block.document().text();
    let line_break = line_break(text);
    let items: Vec<_> = block.items().iter().collect();

    let block_indent = indent_at(text, block.extent().start);
    let item_indent = match items.first() {
        Some(first) => indent_at(text, first.extent().start).to_owned(),
        None => format!("{block_indent}  "),
    };
    let lines = format!("{item_indent}{}{line_break}", format_and_indent(code, &item_indent)?);

    let last_items = items.iter().rev().take_while(|item| LAST_ITEMS.contains(&&*item.name()));
    if let Some(&next_item) = last_items.last() {
        let start = start_of_indent(text, extent_with_comments(next_item).start)?;
        return Some(Edit::insert(start, lines + line_break));
    }

    let closing_brace = block.extent().end - 1;
    if let Some(start) = start_of_indent(text, closing_brace) {
        return Some(match spacing {
            ItemSpacing::None => Edit::insert(start, lines),
            ItemSpacing::BlankLine => Edit::insert(start, format!("{line_break}{lines}")),
        });
    }

    // `filter {}` gets several lines. There is no room in `filter { prefix = "a" }`.
    if !items.is_empty() {
        return None;
    }
    Some(Edit::insert(closing_brace as usize, format!("{line_break}{lines}{block_indent}")))
}

/// Returns the edits that remove items of one body with their comments.
pub(super) fn remove_items(items: &[Node<'_>]) -> Vec<Edit> {
    remove_token_ranges(items, with_comments)
}

/// Like [`remove_items`], but also removes their [headings](super::item::heading_of).
pub(super) fn remove_items_with_headings(items: &[Node<'_>]) -> Vec<Edit> {
    remove_token_ranges(items, with_heading)
}

/// Removes the tokens that `token_range` selects for each item. Adjacent items are removed by one edit.
fn remove_token_ranges(
    items: &[Node<'_>],
    token_range: fn(&[Token], Span) -> Range<usize>,
) -> Vec<Edit> {
    let Some(&first) = items.first() else { return Vec::new() };
    let text = first.document().text();
    let tokens = file_tokens(first);

    let mut ranges: Vec<Range<usize>> = Vec::new();
    for item in items {
        let range = token_range(tokens, item.extent());
        if let Some(previous) = ranges.last_mut()
            && is_blank(&tokens[previous.end..range.start])
        {
            previous.end = range.end;
        } else {
            ranges.push(range);
        }
    }

    ranges.into_iter().map(|range| removal_with_comments(text, tokens, range)).collect()
}

fn is_blank(tokens: &[Token]) -> bool {
    tokens.iter().all(|token| token.kind == TokenKind::Newline)
}
