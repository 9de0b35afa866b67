//! Offsets as JavaScript counts them.

use crate::source::text::LineIndex;

/// Converts byte offsets in a text to lines and to UTF-16 code units.
pub(super) struct Utf16Offsets<'t> {
    lines: LineIndex<'t>,
    /// The characters that are not ASCII, in the order of the text.
    wide_chars: Vec<WideChar>,
}

/// A character that has more bytes than UTF-16 code units.
struct WideChar {
    /// The offset after its last byte.
    end: u32,
    /// The number of bytes minus the number of code units, from the start of the text to `end`.
    extra_bytes: u32,
}

impl<'t> Utf16Offsets<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let mut wide_chars = Vec::new();
        let mut extra_bytes = 0;
        for (start, c) in text.char_indices().filter(|(_, c)| !c.is_ascii()) {
            extra_bytes += (c.len_utf8() - c.len_utf16()) as u32;
            wide_chars.push(WideChar { end: (start + c.len_utf8()) as u32, extra_bytes });
        }

        Self { lines: LineIndex::new(text), wide_chars }
    }

    pub(super) fn line(&self, offset: u32) -> u32 {
        self.lines.position(offset).line
    }

    pub(super) fn in_utf16(&self, offset: u32) -> u32 {
        let count = self.wide_chars.partition_point(|wide_char| wide_char.end <= offset);
        match self.wide_chars[..count].last() {
            Some(wide_char) => offset - wide_char.extra_bytes,
            None => offset,
        }
    }
}
