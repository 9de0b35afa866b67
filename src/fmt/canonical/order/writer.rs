//! Writes a text with the items of its blocks in their order.

use super::heading::{ItemHeading, find_heading};
use super::{BodyOrder, OrderedBlock, SortKey, ordered_blocks};
use crate::config::BlankLines;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::sort;
use std::ops::Range;

/// Returns the text with all bodies sorted, or `None` if that changes nothing. `order` is the order of the top level.
pub(in crate::fmt) fn sort_file(doc: &TokenDocument, order: impl BodyOrder) -> Option<String> {
    let mut writer = SortingWriter::new(doc, BlankLines::Nowhere);
    writer.write_body(None, order);
    Some(writer.finish()).filter(|sorted| sorted != doc.text)
}

/// Returns the text with these top-level `blocks` sorted, at any depth. `blank_lines` is the setting of the step
/// that runs afterwards.
pub(in crate::fmt) fn sort_bodies(
    doc: &TokenDocument,
    blocks: &[OrderedBlock<impl BodyOrder>],
    blank_lines: BlankLines,
) -> String {
    let mut writer = SortingWriter::new(doc, blank_lines);
    for block in blocks {
        writer.write_body(Some(block.index), block.order);
    }
    writer.finish()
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
    /// Whether it stays where it is, because it's skipped or can't be separated from the file's header.
    is_pinned: bool,
    /// Its tokens, from the first comment that moves with it to the end of its last line or its last comment.
    tokens: Range<usize>,
    /// The number of blank lines above `tokens` that move with it.
    blank_lines: usize,
    /// Whether `tokens` end with comment lines. Without a blank line below, they would belong to the next item.
    has_trailing_comments: bool,
}

impl<'a> SortingWriter<'a> {
    fn new(doc: &'a TokenDocument<'a>, blank_lines: BlankLines) -> Self {
        Self {
            doc,
            are_blocks_spaced_later: blank_lines != BlankLines::Nowhere,
            out: String::with_capacity(doc.text.len()),
            offset: 0,
        }
    }

    fn finish(mut self) -> String {
        self.copy_up_to(self.doc.text.len());
        self.out
    }

    /// Writes the text up to the last change in the body of `block`. `None` stands for the file.
    fn write_body(&mut self, block: Option<usize>, order: impl BodyOrder) {
        let doc = self.doc;
        if !order.rewrites(doc, block) {
            for inner in ordered_blocks(doc, block, order) {
                self.write_body(Some(inner.index), inner.order);
            }
            return;
        }

        let body = match block {
            Some(block) => BodyItems::of_block(doc, block),
            None => Some(BodyItems::of_file(doc)),
        };
        // A block in one line has nothing to sort.
        if let Some(body) = body {
            self.write_in_order(self.movable_items(body, order), order);
        }
    }

    fn write_in_order(&mut self, mut items: Vec<MovableItem>, order: impl BodyOrder) {
        let doc = self.doc;
        let (Some(first), Some(last)) = (items.first(), items.last()) else { return };
        let (start_token, end_token) = (first.tokens.start, last.tokens.end);
        let touches_header = is_first_in_file(first.index) && doc.follows_comment_line(start_token);

        for run in items.split_mut(|item| item.is_pinned) {
            sort::by_key(run, |item| item.key);
        }

        self.copy_up_to(doc.line_start(start_token));
        let mut previous: Option<&MovableItem> = None;
        for item in &items {
            let blank_lines = match previous {
                // The comments of an item that moves to the top must not run into the header.
                None if touches_header && !is_first_in_file(item.index) => {
                    usize::from(doc.tokens[item.tokens.start].kind.is_comment())
                }
                None => 0,
                Some(above) if above.key.group != item.key.group => 1,
                Some(above) if above.has_trailing_comments => item.blank_lines.max(1),
                Some(_) => item.blank_lines,
            };
            self.out.push_str(&doc.line_break.repeat(blank_lines));
            self.write_item(item, order);
            previous = Some(item);
        }

        // The comments of the last item must not run into the comments at the end of the body.
        let ends_with_comments = previous.is_some_and(|last| last.has_trailing_comments);
        if ends_with_comments
            && doc.tokens.get(end_token).is_some_and(|next| next.kind.is_comment())
        {
            self.out.push_str(doc.line_break);
        }
        self.offset = doc.line_start(end_token);
    }

    fn write_item(&mut self, item: &MovableItem, parent_order: impl BodyOrder) {
        self.offset = self.doc.line_start(item.tokens.start);
        if let Some(block) = OrderedBlock::new(self.doc, item.index, parent_order) {
            self.write_body(Some(block.index), block.order);
        }
        self.copy_up_to(self.doc.line_start(item.tokens.end));

        // The last line of a file may have no newline.
        if !self.out.ends_with('\n') {
            self.out.push_str(self.doc.line_break);
        }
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
            let mut start = first_moved_token(doc, &gap);
            let mut is_pinned = doc.is_skipped(index);

            if is_first_in_file(index) {
                match find_heading(doc, start..gap.tokens.end, index) {
                    Some(ItemHeading::EndsBefore(token)) => start = token,
                    Some(ItemHeading::Inseparable) => is_pinned = true,
                    None => {}
                }
            }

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
                is_pinned,
                tokens: start..trailing_end,
                blank_lines,
                has_trailing_comments: trailing_end > end,
            });
            follows_block = doc.is_multiline_block(index);
        }
        items
    }
}

const fn is_first_in_file(item: usize) -> bool {
    item == 0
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
