//! Writes a text with the items of its bodies in their new order.

use super::{BodyOrder, OrderedBlock, PlacedItem, SortedSection, ordered_blocks};
use crate::fmt::document::TokenDocument;

/// Returns the text with all bodies sorted, or `None` if that changes nothing. `order` is the order of the top level.
pub(in crate::fmt) fn sort_file(doc: &TokenDocument, order: impl BodyOrder) -> Option<String> {
    let mut writer = SortingWriter::new(doc);
    writer.write_body(None, order);
    (!writer.out.is_empty()).then(|| writer.finish())
}

/// Returns the text with these top-level `blocks` sorted, at any depth.
pub(in crate::fmt) fn sort_bodies(
    doc: &TokenDocument,
    blocks: &[OrderedBlock<impl BodyOrder>],
) -> String {
    let mut writer = SortingWriter::new(doc);
    for block in blocks {
        writer.write_body(Some(block.index), block.order);
    }
    writer.finish()
}

struct SortingWriter<'a> {
    doc: &'a TokenDocument<'a>,
    out: String,
    /// The offset in the original text from which the next bytes are copied.
    offset: usize,
}

impl<'a> SortingWriter<'a> {
    const fn new(doc: &'a TokenDocument<'a>) -> Self {
        Self { doc, out: String::new(), offset: 0 }
    }

    fn finish(mut self) -> String {
        self.copy_up_to(self.doc.text.len());
        self.out
    }

    /// Writes the text up to the last change in the body of `block`. `None` stands for the file.
    fn write_body(&mut self, block: Option<usize>, order: impl BodyOrder) {
        if let Some(sections) = order.arrange(self.doc, block) {
            for section in &sections {
                self.write_section(section, order);
            }
            return;
        }

        for inner in ordered_blocks(self.doc, block, order) {
            self.write_body(Some(inner.index), inner.order);
        }
    }

    fn write_section(&mut self, section: &SortedSection, order: impl BodyOrder) {
        self.copy_up_to(self.doc.line_start(section.tokens.start));
        for item in &section.items {
            self.write_blank_lines(item.blank_lines);
            self.write_item(item, order);
        }

        self.write_blank_lines(usize::from(section.ends_with_blank_line));
        self.offset = self.doc.line_start(section.tokens.end);
    }

    fn write_item(&mut self, item: &PlacedItem, parent_order: impl BodyOrder) {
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

    fn write_blank_lines(&mut self, count: usize) {
        self.out.push_str(&self.doc.line_break.repeat(count));
    }

    fn copy_up_to(&mut self, end: usize) {
        self.out.push_str(&self.doc.text[self.offset..end]);
        self.offset = end;
    }
}
