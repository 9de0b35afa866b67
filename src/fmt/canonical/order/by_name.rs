//! Sorts items by name: top-level blocks for `sort-blocks`, and the attributes in a block for `sort-attributes`.
//!
//! Blocks only move within their *section*: neighbors of one type, without a heading or a comment that stands alone
//! between them. This file has two sections:
//!
//! ```hcl
//! variable "zone" {}
//!
//! # This comment moves with `name`.
//! variable "name" {}
//!
//! # This comment stands alone.
//!
//! variable "tier" {}
//! variable "owner" {}
//! ```
//!
//! The blank lines between blocks stay where they are. Blocks with the same name keep their order, since the last
//! one wins in an override file. Among attributes, a blank line ends a section too.

use super::heading::{ItemHeading, ends_by_itself, find_heading, is_section_boundary};
use crate::config::SortedBlockTypes;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::fmt::markers::{has_lone_marker_beside, is_paired_marker};
use crate::syntax::literal::unescape;
use crate::syntax::token::TokenKind;
use std::borrow::Cow;
use std::ops::Range;

/// An item with the comments that move with it.
struct NamedItem<'a> {
    /// Its index in the outline.
    index: usize,
    /// The labels of a block, or the name of an attribute.
    names: Vec<Cow<'a, str>>,
    /// Its tokens, from its first comment to the end of its last line or its last comment.
    tokens: Range<usize>,
    /// The first token of the [heading](super::heading) that touches `tokens`.
    heading_start: Option<usize>,
    /// Whether `tokens` end with comment lines. Without a blank line below, they would belong to the next item.
    has_trailing_comments: bool,
}

/// Returns the text with the blocks of these `types` sorted, or `None` if none has to move.
pub(in crate::fmt) fn sort_blocks(doc: &TokenDocument, types: SortedBlockTypes) -> Option<String> {
    if types.is_empty() {
        return None;
    }

    let is_sorted = |item| doc.is_block(item) && types.contains(doc.name(item));
    sort_sections(doc, &movable_items(doc, BodyItems::of_file(doc), &is_sorted))
}

/// Returns the text with the attributes in the blocks of these `types` sorted, or `None` if none has to move.
pub(in crate::fmt) fn sort_attributes(
    doc: &TokenDocument,
    types: SortedBlockTypes,
) -> Option<String> {
    if types.is_empty() {
        return None;
    }

    let blocks_in = |parent| {
        doc.outline.body(parent).filter(|&item| doc.is_block(item) && !doc.is_skipped(item))
    };

    let mut attributes = Vec::new();
    for outer in blocks_in(None) {
        // `required_providers` is in the `terraform` block.
        let blocks = if doc.name(outer) == "terraform" {
            blocks_in(Some(outer)).collect()
        } else {
            vec![outer]
        };

        for block in blocks {
            if types.contains(doc.name(block))
                && let Some(body) = BodyItems::of_block(doc, block)
            {
                attributes.extend(movable_items(doc, body, &|item| !doc.is_block(item)));
            }
        }
    }
    sort_sections(doc, &attributes)
}

/// Returns the text with each section of the `items` sorted, or `None` if none has to move.
fn sort_sections(doc: &TokenDocument, items: &[NamedItem]) -> Option<String> {
    let mut out = String::with_capacity(doc.text.len());
    let mut copied_end = 0;
    for section in items.chunk_by(|above, below| are_in_one_section(doc, above, below)) {
        let mut sorted: Vec<&NamedItem> = section.iter().collect();
        sorted.sort_by(|a, b| a.names.cmp(&b.names));

        for (replaced, item) in section.iter().zip(sorted) {
            if replaced.index != item.index {
                let bytes = replaced.bytes(doc);
                if let Some(heading_start) = replaced.heading_start
                    && !ends_by_itself(doc, heading_start..replaced.tokens.start)
                {
                    out.push_str(&doc.text[copied_end..doc.line_start(heading_start)]);
                    write_heading(doc, heading_start..replaced.tokens.start, &mut out);
                } else {
                    out.push_str(&doc.text[copied_end..bytes.start]);
                }
                write_in_place_of(doc, item, replaced, &mut out);
                copied_end = bytes.end;
            }
        }
    }
    out.push_str(&doc.text[copied_end..]);
    (out != doc.text).then_some(out)
}

/// Returns the items of a body that `is_sorted` accepts, except for the items that have to stay where they are.
fn movable_items<'a>(
    doc: &'a TokenDocument<'a>,
    mut body: BodyItems<'a>,
    is_sorted: &dyn Fn(usize) -> bool,
) -> Vec<NamedItem<'a>> {
    let mut items = Vec::new();
    while let Some(BodyItem { index, gap, end }) = body.next() {
        if !is_sorted(index) || doc.is_skipped(index) {
            continue;
        }

        // variable "relay" {} # [END mail]
        if doc
            .comments(doc.outline.item(index).end..end)
            .any(|comment| is_paired_marker(doc, comment))
            || has_lone_marker_beside(doc, gap.lines_end(doc), index)
        {
            continue;
        }

        // Only attributes keep a comment that continues below their line.
        let continuation_end = |gap: &ItemGap| {
            if doc.is_block(index) { gap.tokens.start } else { gap.continuation_end(doc) }
        };

        let comments = gap.bound_start(doc).max(continuation_end(&gap))..gap.tokens.end;
        let heading = find_heading(doc, comments.clone(), index);
        let start = match heading {
            None => comments.start,
            Some(ItemHeading::EndsBefore(token)) => token,
            Some(ItemHeading::Inseparable) => continue,
        };

        // A heading or a marker stays where it is, even if it touches the item above it.
        let next_gap = body.next_gap();
        let end = continuation_end(&next_gap);
        let below = end..next_gap.trailing_end(doc).max(end);
        let has_boundary =
            doc.comments(below.clone()).any(|comment| is_section_boundary(doc, comment));
        let trailing_end = if has_boundary { end } else { below.end };

        items.push(NamedItem {
            index,
            names: names(doc, index),
            tokens: start..trailing_end,
            heading_start: heading.map(|_| comments.start),
            has_trailing_comments: trailing_end > end,
        });
    }
    items
}

/// Returns the name of an attribute, or the values of the labels of a block.
fn names<'a>(doc: &'a TokenDocument<'a>, item: usize) -> Vec<Cow<'a, str>> {
    if !doc.is_block(item) {
        return vec![doc.name(item).into()];
    }

    doc.labels(item).map(unescape).collect()
}

/// Checks whether two attributes touch, or two blocks have the same type and only blank lines between them.
fn are_in_one_section(doc: &TokenDocument, above: &NamedItem, below: &NamedItem) -> bool {
    let between = &doc.tokens[above.tokens.end..below.tokens.start];
    if !doc.is_block(above.index) {
        return between.is_empty();
    }
    doc.name(above.index) == doc.name(below.index)
        && between.iter().all(|token| token.kind == TokenKind::Newline)
}

/// Writes the `tokens` of a heading between blank lines, so that it belongs to neither of the items around it.
fn write_heading(doc: &TokenDocument, tokens: Range<usize>, out: &mut String) {
    let line_above = out.lines().next_back().unwrap_or_default().trim();
    if tokens.start > 0 && !line_above.is_empty() && !line_above.ends_with('{') {
        out.push_str(doc.line_break);
    }

    out.push_str(&doc.text[doc.line_start(tokens.start)..doc.line_start(tokens.end)]);
    out.push_str(doc.line_break);
}

/// Writes `item` for the place of `replaced`, with the line breaks that keep all comments with their owners.
fn write_in_place_of(
    doc: &TokenDocument,
    item: &NamedItem,
    replaced: &NamedItem,
    out: &mut String,
) {
    // The last line of a file may have no line break.
    out.push_str(&doc.text[item.bytes(doc)]);
    if !out.ends_with('\n') {
        out.push_str(doc.line_break);
    }

    let next_token = doc.tokens.get(replaced.tokens.end);
    let touches_next_line = next_token.is_some_and(|next| next.kind != TokenKind::Newline);
    if item.has_trailing_comments && touches_next_line {
        out.push_str(doc.line_break);
    }
}

impl NamedItem<'_> {
    fn bytes(&self, doc: &TokenDocument) -> Range<usize> {
        doc.line_start(self.tokens.start)..doc.line_start(self.tokens.end)
    }
}
