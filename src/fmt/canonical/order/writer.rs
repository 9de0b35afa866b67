//! Writes a text with the items of its blocks in their order.

use super::{BodyOrder, OrderedBlock, SortKey};
use crate::config::BlankLines;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::sort;
use std::ops::Range;

/// Parts of the comments that suppress diagnostics in the next item, even across a blank line.
const SUPPRESSIONS: [&str; 2] = ["rf-lint:", "tflint-ignore:"];

/// Returns the text with these top-level `blocks` sorted, at any depth. `blank_lines` is the setting of the step
/// that runs afterwards.
pub(in crate::fmt::canonical) fn sort_blocks(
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
    /// Its tokens, from the first comment that moves with it to the end of its last line.
    tokens: Range<usize>,
    /// The number of blank lines above `tokens` that move with it.
    blank_lines: usize,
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
        let end = doc.line_start(last.tokens.end);

        for run in items.split_mut(|item| item.is_pinned) {
            sort::by_key(run, |item| item.key);
        }

        self.copy_up_to(start);
        let mut previous_group = None;
        for item in &items {
            let blank_lines = match previous_group {
                None => 0,
                Some(group) if group == item.key.group => item.blank_lines,
                Some(_) => 1,
            };
            self.out.push_str(&doc.line_break.repeat(blank_lines));
            self.write_item(item, block.order);
            previous_group = Some(item.key.group);
        }
        self.offset = end;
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

    fn movable_items(&self, body: BodyItems, order: impl BodyOrder) -> Vec<MovableItem> {
        let doc = self.doc;
        let mut key_of = order.sort_keys(doc);

        let mut items = Vec::new();
        let mut follows_block = false;
        for BodyItem { index, gap, end } in body {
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

            items.push(MovableItem {
                index,
                key: key_of(index),
                is_pinned: doc.is_skipped(index),
                tokens: start..end,
                blank_lines,
            });
            follows_block = doc.is_multiline_block(index);
        }
        items
    }
}

/// Returns the first token of `gap` that moves with the item after it.
///
/// All comments between two items move with the second item. At the start of a body, the comments above a blank line
/// belong to the body, up to the first suppression:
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
    if !gap.starts_body {
        return gap.comments(doc).next().unwrap_or(gap.tokens.end);
    }

    let suppression = gap.comments(doc).find(|&comment| {
        let text = doc.tokens[comment].text(doc.text);
        SUPPRESSIONS.iter().any(|mark| text.contains(mark))
    });
    gap.before(suppression.unwrap_or(gap.tokens.end)).attached_start(doc)
}
