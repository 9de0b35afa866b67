//! Sorts top-level blocks by name, for `sort-blocks`.
//!
//! Blocks only move within their *section*: neighbors of one type, without a banner or a comment that stands alone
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
//! one wins in an override file.

use super::heading::{BlockHeading, find_heading};
use crate::config::SortedBlockTypes;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems};
use crate::sort;
use crate::syntax::literal::unescape;
use crate::syntax::token::TokenKind;
use std::borrow::Cow;
use std::ops::Range;

/// A block with the comments that move with it.
struct MovableBlock<'a> {
    /// Its index in the outline.
    index: usize,
    labels: Vec<Cow<'a, str>>,
    /// Its tokens, from its first comment to the end of its last line or its last comment.
    tokens: Range<usize>,
    /// The first token of the [heading](super::heading) that touches `tokens`.
    heading_start: Option<usize>,
    /// Whether `tokens` end with comment lines. Without a blank line below, they would belong to the next item.
    has_trailing_comments: bool,
}

/// Returns the text with the blocks of these `types` sorted.
pub(in crate::fmt::canonical) fn sort_top_level(
    doc: &TokenDocument,
    types: SortedBlockTypes,
) -> String {
    let blocks = movable_blocks(doc, types);

    let mut out = String::with_capacity(doc.text.len());
    let mut copied_end = 0;
    for section in blocks.chunk_by(|above, below| are_in_one_section(doc, above, below)) {
        let mut sorted: Vec<&MovableBlock> = section.iter().collect();
        sort::by(&mut sorted, |a, b| a.labels.cmp(&b.labels));

        for (replaced, block) in section.iter().zip(sorted) {
            if replaced.index != block.index {
                let bytes = replaced.bytes(doc);
                if let Some(heading_start) = replaced.heading_start {
                    out.push_str(&doc.text[copied_end..doc.line_start(heading_start)]);
                    write_heading(doc, heading_start..replaced.tokens.start, &mut out);
                } else {
                    out.push_str(&doc.text[copied_end..bytes.start]);
                }
                write_in_place_of(doc, block, replaced, &mut out);
                copied_end = bytes.end;
            }
        }
    }
    out.push_str(&doc.text[copied_end..]);
    out
}

/// Returns the top-level blocks of these `types`, except for the blocks that have to stay where they are.
fn movable_blocks<'a>(
    doc: &'a TokenDocument<'a>,
    types: SortedBlockTypes,
) -> Vec<MovableBlock<'a>> {
    let mut blocks = Vec::new();
    let mut items = BodyItems::of_file(doc);
    while let Some(BodyItem { index, gap, end }) = items.next() {
        if !doc.is_block(index) || !types.contains(doc.name(index)) || doc.is_skipped(index) {
            continue;
        }

        let comments = gap.bound_start(doc)..gap.tokens.end;
        let heading = find_heading(doc, comments.clone(), index);
        let start = match heading {
            None => comments.start,
            Some(BlockHeading::EndsBefore(token)) => token,
            Some(BlockHeading::Inseparable) => continue,
        };

        let trailing_end = items.next_gap().trailing_end(doc);
        blocks.push(MovableBlock {
            index,
            labels: labels(doc, index),
            tokens: start..trailing_end,
            heading_start: heading.map(|_| comments.start),
            has_trailing_comments: trailing_end > end,
        });
    }
    blocks
}

/// Returns the values of the labels of a block.
fn labels<'a>(doc: &TokenDocument<'a>, block: usize) -> Vec<Cow<'a, str>> {
    doc.tokens[doc.outline.item(block).labels()]
        .iter()
        .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
        .map(|token| unescape(token.text(doc.text)))
        .collect()
}

/// Checks whether two blocks have the same type, and only blank lines between them.
fn are_in_one_section(doc: &TokenDocument, above: &MovableBlock, below: &MovableBlock) -> bool {
    let between = &doc.tokens[above.tokens.end..below.tokens.start];
    doc.name(above.index) == doc.name(below.index)
        && between.iter().all(|token| token.kind == TokenKind::Newline)
}

/// Writes the `tokens` of a heading between blank lines, so that it belongs to neither of the blocks around it.
fn write_heading(doc: &TokenDocument, tokens: Range<usize>, out: &mut String) {
    let touches_line_above = out.lines().next_back().is_some_and(|line| !line.trim().is_empty());
    if tokens.start > 0 && touches_line_above {
        out.push_str(doc.line_break);
    }

    out.push_str(&doc.text[doc.line_start(tokens.start)..doc.line_start(tokens.end)]);
    out.push_str(doc.line_break);
}

/// Writes `block` for the place of `replaced`, with the line breaks that keep all comments with their owners.
fn write_in_place_of(
    doc: &TokenDocument,
    block: &MovableBlock,
    replaced: &MovableBlock,
    out: &mut String,
) {
    // The last line of a file may have no line break.
    out.push_str(&doc.text[block.bytes(doc)]);
    if !out.ends_with('\n') {
        out.push_str(doc.line_break);
    }

    let next_token = doc.tokens.get(replaced.tokens.end);
    let touches_next_line = next_token.is_some_and(|next| next.kind != TokenKind::Newline);
    if block.has_trailing_comments && touches_next_line {
        out.push_str(doc.line_break);
    }
}

impl MovableBlock<'_> {
    fn bytes(&self, doc: &TokenDocument) -> Range<usize> {
        doc.line_start(self.tokens.start)..doc.line_start(self.tokens.end)
    }
}
