//! Writes a text with the items of its blocks in their order.

use super::{BodyOrder, OrderedBlock, SortKey};
use crate::config::BlankLines;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::sort;
use std::ops::Range;

/// Returns the text with these top-level `blocks` sorted, at any depth. `blank_lines` is the setting of the step
/// that runs afterwards.
pub(in crate::fmt) fn sort_bodies(
    doc: &TokenDocument,
    blocks: &[OrderedBlock<impl BodyOrder>],
    blank_lines: BlankLines,
) -> String {
    let mut writer = SortingWriter {
        doc,
        are_blocks_spaced_later: blank_lines != BlankLines::Nowhere,
        out: String::with_capacity(doc.text.len()),
        offset: 0,
    };

    for &block in blocks {
        writer.write_block(block);
    }
    writer.copy_up_to(doc.text.len());
    writer.out
}

struct SortingWriter<'a> {
    doc: &'a TokenDocument<'a>,
    /// Whether a later step puts blank lines around blocks.
    are_blocks_spaced_later: bool,
    out: String,
    /// The offset in the original text from which the next bytes are copied.
    offset: usize,
}

/// An item with the comments and blank lines that move with it.
struct MovableItem {
    /// Its index in the outline.
    index: usize,
    key: SortKey,
    /// Whether it is skipped, and so stays where it is.
    is_pinned: bool,
    /// Its tokens, from the first comment that moves with it to the end of its last line or its last comment.
    tokens: Range<usize>,
    /// The number of blank lines above `tokens` that move with it.
    blank_lines: usize,
    /// Whether `tokens` end with comment lines. Without a blank line below, they would belong to the next item.
    has_trailing_comments: bool,
}

impl SortingWriter<'_> {
    /// Writes the text up to the end of the last item in `block`.
    fn write_block(&mut self, block: OrderedBlock<impl BodyOrder>) {
        let doc = self.doc;

        // A block in one line has nothing to sort.
        let Some(body) = BodyItems::of_block(doc, block.index) else { return };
        let mut items = self.movable_items(body, block.order);
        let (Some(first), Some(last)) = (items.first(), items.last()) else { return };
        let start = doc.line_start(first.tokens.start);
        let end_token = last.tokens.end;

        for run in items.split_mut(|item| item.is_pinned) {
            sort::by_key(run, |item| item.key);
        }

        self.copy_up_to(start);
        let mut previous: Option<&MovableItem> = None;
        for item in &items {
            let blank_lines = match previous {
                None => 0,
                Some(above) if above.key.group != item.key.group => 1,
                Some(above) if above.has_trailing_comments => item.blank_lines.max(1),
                Some(_) => item.blank_lines,
            };
            self.out.push_str(&doc.line_break.repeat(blank_lines));
            self.write_item(item, block.order);
            previous = Some(item);
        }

        // The comments of the last item must not run into the comments at the end of the body.
        let ends_with_comments = previous.is_some_and(|last| last.has_trailing_comments);
        if ends_with_comments && doc.tokens[end_token].kind.is_comment() {
            self.out.push_str(doc.line_break);
        }
        self.offset = doc.line_start(end_token);
    }

    fn write_item(&mut self, item: &MovableItem, parent_order: impl BodyOrder) {
        self.offset = self.doc.line_start(item.tokens.start);
        if let Some(block) = OrderedBlock::new(self.doc, item.index, parent_order) {
            self.write_block(block);
        }
        self.copy_up_to(self.doc.line_start(item.tokens.end));
    }

    fn copy_up_to(&mut self, end: usize) {
        self.out.push_str(&self.doc.text[self.offset..end]);
        self.offset = end;
    }

    fn movable_items(&self, mut body: BodyItems, order: impl BodyOrder) -> Vec<MovableItem> {
        let doc = self.doc;
        let mut key_of = order.sort_keys(doc);

        let mut items = Vec::new();
        let mut follows_block = false;
        while let Some(BodyItem { index, gap, end }) = body.next() {
            let gap = gap.without_trailing_comments(doc);
            let start = first_moved_token(doc, &gap);
            let above = gap.before(start);

            // A blank line after a block belongs to the block, unless a comment follows it: when
            // that comment moves, it must not touch the item above.
            let belongs_to_block =
                self.are_blocks_spaced_later && follows_block && start == gap.tokens.end;
            // Comments of the body keep the blank line after them.
            let belongs_to_body = above.has_comment(doc);
            let blank_lines = if belongs_to_block || belongs_to_body {
                0
            } else {
                above.blank_lines(doc).count()
            };

            let trailing_end = body.next_gap().trailing_end(doc);
            items.push(MovableItem {
                index,
                key: key_of(index),
                is_pinned: doc.is_skipped(index),
                tokens: start..trailing_end,
                blank_lines,
                has_trailing_comments: trailing_end > end,
            });
            follows_block = doc.is_multiline_block(index);
        }
        items
    }
}

/// Returns the first token of `gap` that moves with the item after it.
///
/// Between two items, all comments move with the second item, unless they belong to the first item. At the start of a
/// body, the comments above a blank line belong to the body, up to the first suppression:
///
/// ```hcl
/// resource "aws_instance" "web" {
///   # This comment stays.
///
///   # This comment moves.
///   ami = var.ami
/// }
/// ```
fn first_moved_token(doc: &TokenDocument, gap: &ItemGap) -> usize {
    if gap.starts_body {
        return gap.bound_start(doc);
    }
    gap.comments(doc).next().unwrap_or(gap.tokens.end)
}
