//! Offsets as JavaScript counts them.

use crate::source::text::LineIndex;

/// Converts byte offsets in a text to lines and to UTF-16 code units.
pub(super) struct Offsets<'t> {
    lines: LineIndex<'t>,
    /// For each character that is not ASCII: its end, and how many more bytes than code units are before that.
    surplus: Vec<(u32, u32)>,
}

impl<'t> Offsets<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let mut surplus = Vec::new();
        let mut sum = 0;
        for (start, character) in text.char_indices().filter(|(_, character)| !character.is_ascii())
        {
            sum += character.len_utf8() - character.len_utf16();
            surplus.push(((start + character.len_utf8()) as u32, sum as u32));
        }
        Self { lines: LineIndex::new(text), surplus }
    }

    pub(super) fn line(&self, offset: u32) -> u32 {
        self.lines.position(offset).line
    }

    pub(super) fn in_utf16(&self, offset: u32) -> u32 {
        let before = &self.surplus[..self.surplus.partition_point(|(end, _)| *end <= offset)];
        offset - before.last().map_or(0, |(_, sum)| *sum)
    }
}
