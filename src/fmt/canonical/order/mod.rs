//! Sorts the items of bodies. Comments and blank lines move with their item.
//!
//! The [`Order`] of a language gives each item a position. Top-level items stay where they are.
//! Skipped items do too, and no other item moves past them.

mod rootform;
mod terraform;

pub(super) use rootform::RootformOrder;
pub(super) use terraform::TerraformOrder;

use super::Document;
use super::gap::{Gaps, blank_lines, near};
use crate::fmt::skip::is_skipped;
use crate::sort;
use std::ops::Range;

/// Parts of the comments that suppress diagnostics in the next item, even across a blank line.
const SUPPRESSIONS: [&str; 2] = ["rf-lint:", "tflint-ignore:"];

/// The order of the items in one kind of body.
pub(super) trait Order: Copy {
    /// Returns the order in the block with this index, if that is sorted.
    fn inside(self, doc: &Document, block: usize) -> Option<Self>;

    /// Returns a function that is called for each item of a body, one after another.
    fn positions(self, doc: &Document) -> impl FnMut(usize) -> Position;
}

/// The place of an item in its body. Items with the same position keep their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) struct Position {
    /// There is one blank line between two groups.
    group: usize,
    rank: usize,
}

/// Returns the text with all bodies sorted.
pub(super) fn sorted(doc: &Document, file: impl Order) -> String {
    let blocks: Vec<_> = inner(doc, file, None).collect();
    sorted_in(doc, &blocks, false)
}

/// Returns the text with the bodies in these top-level `blocks` sorted. `spaces_blocks` tells whether blocks get
/// blank lines around them afterwards.
pub(super) fn sorted_in(
    doc: &Document,
    blocks: &[(usize, impl Order)],
    spaces_blocks: bool,
) -> String {
    let out = String::with_capacity(doc.text.len());
    let mut writer = Writer { doc, spaces_blocks, out, at: 0 };
    for &(block, order) in blocks {
        writer.items(order, block);
    }
    writer.copy(doc.text.len());
    writer.out
}

/// Returns the top-level blocks in which an item has to move, each with its order.
pub(super) fn unsorted_blocks<O: Order>(doc: &Document, file: O) -> Vec<(usize, O)> {
    inner(doc, file, None).filter(|&(block, order)| !is_sorted(doc, order, block)).collect()
}

/// Checks whether no item has to move in `block`, at any depth.
fn is_sorted(doc: &Document, order: impl Order, block: usize) -> bool {
    let positioned = || {
        let mut position = order.positions(doc);
        doc.outline.body(Some(block)).map(move |index| (index, position(index)))
    };

    // Skipped items only matter in a body that is not sorted.
    let follows = |last: Position, (index, position): (usize, Position)| {
        if is_skipped(doc.text, doc.tokens, doc.outline, index) {
            Some(Position::default())
        } else {
            (last <= position).then_some(position)
        }
    };
    let is_body_sorted = positioned().is_sorted_by_key(|(_, position)| position)
        || positioned().try_fold(Position::default(), follows).is_some();

    is_body_sorted
        && inner(doc, order, Some(block)).all(|(index, order)| is_sorted(doc, order, index))
}

/// Returns the blocks of a body that have an order and are not skipped.
fn inner<O: Order>(
    doc: &Document,
    order: O,
    block: Option<usize>,
) -> impl Iterator<Item = (usize, O)> {
    let blocks = doc.outline.body(block).filter(|index| doc.outline.item(*index).is_block());
    blocks.filter_map(move |index| {
        let inner = order.inside(doc, index)?;
        (!is_skipped(doc.text, doc.tokens, doc.outline, index)).then_some((index, inner))
    })
}

/// An item and what moves with it.
struct Piece {
    index: usize,
    position: Position,
    /// Whether it stays where it is.
    is_pinned: bool,
    /// Its tokens, from the first comment above it to the end of its last line.
    tokens: Range<usize>,
    /// The number of blank lines that move with it.
    blank_lines: usize,
}

struct Writer<'a> {
    doc: &'a Document<'a>,
    /// Whether blocks get blank lines around them afterwards.
    spaces_blocks: bool,
    out: String,
    /// End of the text that is written, in bytes.
    at: usize,
}

impl Writer<'_> {
    /// Writes the text up to byte `end`.
    fn copy(&mut self, end: usize) {
        self.out.push_str(&self.doc.text[self.at..end]);
        self.at = end;
    }

    /// Writes the items of a block, and the text before them. A block in one line has nothing to sort.
    fn items(&mut self, order: impl Order, block: usize) {
        let doc = self.doc;
        if let Some(gaps) = Gaps::new(doc, Some(block)) {
            self.body(order, self.pieces(order, block, gaps));
        }
    }

    fn pieces(&self, order: impl Order, block: usize, mut gaps: Gaps) -> Vec<Piece> {
        let doc = self.doc;
        let mut position = order.positions(doc);
        let mut pieces = Vec::new();
        let mut is_after_block = false;
        for index in doc.outline.body(Some(block)) {
            let gap = gaps.before(index);
            let start = first_moved_token(doc, &gap, pieces.is_empty());
            let before = gap.start..start;
            // A blank line after a block belongs to the block, unless a comment follows it: when
            // that comment moves, it must not touch the item above.
            let is_of_block = is_after_block && start == gap.end && self.spaces_blocks;
            // Comments of the body keep the blank line after them.
            let is_of_body = doc.tokens[before.clone()].iter().any(|token| token.kind.is_comment());
            let has_own = !is_of_block && !is_of_body;
            pieces.push(Piece {
                index,
                position: position(index),
                is_pinned: is_skipped(doc.text, doc.tokens, doc.outline, index),
                tokens: start..gaps.passed(),
                blank_lines: if has_own { blank_lines(doc.tokens, before).count() } else { 0 },
            });
            is_after_block = doc.spans_lines(index);
        }
        pieces
    }

    fn body(&mut self, order: impl Order, mut pieces: Vec<Piece>) {
        let doc = self.doc;
        let (Some(first), Some(last)) = (pieces.first(), pieces.last()) else { return };
        let end = doc.line_start(last.tokens.end);
        self.copy(doc.line_start(first.tokens.start));
        for run in pieces.split_mut(|piece| piece.is_pinned) {
            sort::by_key(run, |piece| piece.position);
        }
        let mut previous_group = None;
        for piece in pieces {
            let blank_lines = match previous_group.replace(piece.position.group) {
                None => 0,
                Some(group) if group == piece.position.group => piece.blank_lines,
                Some(_) => 1,
            };
            self.out.push_str(&doc.line_break.repeat(blank_lines));
            self.at = doc.line_start(piece.tokens.start);
            if !piece.is_pinned
                && doc.outline.item(piece.index).is_block()
                && let Some(inner) = order.inside(doc, piece.index)
            {
                self.items(inner, piece.index);
            }
            self.copy(doc.line_start(piece.tokens.end));
        }
        self.at = end;
    }
}

/// Returns the first token of `gap` that moves with the item after it.
fn first_moved_token(doc: &Document, gap: &Range<usize>, is_first_item: bool) -> usize {
    let mut comments = gap.clone().filter(|token| doc.tokens[*token].kind.is_comment());
    if !is_first_item {
        return comments.next().unwrap_or(gap.end);
    }
    // At the start of a body, other comments above a blank line belong to the body.
    let suppression = comments.find(|token| {
        let comment = doc.tokens[*token].text(doc.text);
        SUPPRESSIONS.iter().any(|mark| comment.contains(mark))
    });
    near(doc.tokens, gap.start..suppression.unwrap_or(gap.end))
}
