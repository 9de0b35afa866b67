//! Conversion between byte offsets and the positions of the protocol, in the negotiated encoding.

use super::text_edits::small_edits;
use crate::diagnostic::edit::{Edit, apply};
use crate::source::text::strip_bom;
use crate::span::Span;
use gen_lsp_types::{Position, PositionEncodingKind, Range, TextEdit};
use std::cell::Cell;

/// Unit in which the columns of positions are counted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum PositionEncoding {
    Utf8,
    #[default]
    Utf16,
    Utf32,
}

impl PositionEncoding {
    /// Chooses one of the encodings that the client offers. UTF-8 needs no conversion; UTF-16 is the
    /// default of the protocol.
    pub(super) fn choose(offered: &[PositionEncodingKind]) -> Self {
        if offered.contains(&PositionEncodingKind::UTF8) {
            return Self::Utf8;
        }
        offered.iter().find_map(Self::from_kind).unwrap_or_default()
    }

    const fn from_kind(kind: &PositionEncodingKind) -> Option<Self> {
        match kind {
            PositionEncodingKind::UTF8 => Some(Self::Utf8),
            PositionEncodingKind::UTF16 => Some(Self::Utf16),
            PositionEncodingKind::UTF32 => Some(Self::Utf32),
            PositionEncodingKind::Custom(_) => None,
        }
    }

    pub(super) const fn kind(self) -> PositionEncodingKind {
        match self {
            Self::Utf8 => PositionEncodingKind::UTF8,
            Self::Utf16 => PositionEncodingKind::UTF16,
            Self::Utf32 => PositionEncodingKind::UTF32,
        }
    }

    /// Returns the number of units of `text`.
    fn length(self, text: &str) -> usize {
        match self {
            Self::Utf8 => text.len(),
            _ if text.is_ascii() => text.len(),
            Self::Utf16 => text.chars().map(char::len_utf16).sum(),
            Self::Utf32 => text.chars().count(),
        }
    }

    fn char_length(self, c: char) -> usize {
        match self {
            Self::Utf8 => c.len_utf8(),
            Self::Utf16 => c.len_utf16(),
            Self::Utf32 => 1,
        }
    }
}

/// Index of the lines of a text. Unlike elsewhere, a single `\r` ends a line too, as the protocol
/// says.
pub(super) struct PositionIndex<'t> {
    text: &'t str,
    encoding: PositionEncoding,
    /// The first line starts after a byte-order mark that the client doesn't see.
    line_starts: Vec<usize>,
    /// The result of the last conversion. The next offset is often on the same line, which can be long.
    last_converted: Cell<ConvertedOffset>,
}

/// An offset with its line and column.
#[derive(Clone, Copy, Default)]
struct ConvertedOffset {
    offset: usize,
    line: usize,
    column: usize,
}

impl<'t> PositionIndex<'t> {
    pub(super) fn new(text: &'t str, encoding: PositionEncoding) -> Self {
        let bytes = text.as_bytes();

        let mut line_starts = vec![0];
        for offset in memchr::memchr2_iter(b'\n', b'\r', bytes) {
            if !bytes[offset..].starts_with(b"\r\n") {
                line_starts.push(offset + 1);
            }
        }

        Self { text, encoding, line_starts, last_converted: Cell::default() }
    }

    /// Excludes a leading byte-order mark from all positions and edits, because editors strip it when they load a file.
    pub(super) fn skipping_bom(mut self) -> Self {
        self.line_starts[0] = self.text.len() - strip_bom(self.text).len();
        self
    }

    /// Returns the position of the byte at `offset`. An offset inside a character is treated as its
    /// first byte.
    pub(super) fn position(&self, offset: usize) -> Position {
        let offset = self.text.floor_char_boundary(offset).max(self.line_starts[0]);
        let line = self.line_starts.partition_point(|start| *start <= offset) - 1;
        let line_start = self.line_starts[line];

        let last = self.last_converted.get();
        let column = if last.line == line && (line_start..=offset).contains(&last.offset) {
            last.column + self.encoding.length(&self.text[last.offset..offset])
        } else {
            self.encoding.length(&self.text[line_start..offset])
        };

        self.last_converted.set(ConvertedOffset { offset, line, column });
        Position { line: line as u32, character: column as u32 }
    }

    pub(super) fn range(&self, span: Span) -> Range {
        let range = span.range();
        Range { start: self.position(range.start), end: self.position(range.end) }
    }

    /// Returns the offset of a position. Columns after the end of a line are treated as its end, and
    /// lines after the end of the text as the end of the text.
    pub(super) fn offset(&self, position: Position) -> usize {
        let line = position.line as usize;
        let Some(&start) = self.line_starts.get(line) else { return self.text.len() };
        let end = self.line_starts.get(line + 1).copied().unwrap_or(self.text.len());
        let content = self.text[start..end].trim_end_matches(['\n', '\r']);

        let mut remaining_units = position.character as usize;
        for (index, c) in content.char_indices() {
            let units = self.encoding.char_length(c);
            if remaining_units < units {
                return start + index;
            }
            remaining_units -= units;
        }
        start + content.len()
    }

    pub(super) fn span(&self, range: Range) -> Span {
        let start = self.offset(range.start);
        Span::new(start, self.offset(range.end).max(start))
    }

    pub(super) fn edit(&self, edit: &Edit) -> TextEdit {
        TextEdit { range: self.range(edit.span), new_text: edit.text.clone() }
    }

    /// Returns small edits that turn the text into `new`.
    pub(super) fn edits_to(&self, new: &str) -> Vec<TextEdit> {
        let start = self.line_starts[0];
        let old = &self.text[start..];
        let new = if start > 0 { strip_bom(new) } else { new };

        let edits = small_edits(old, new);
        assert_eq!(apply(old, &edits).as_deref(), Some(new));

        let convert = |edit: Edit| TextEdit {
            range: self.range(edit.span.shifted(start as u32)),
            new_text: edit.text,
        };
        edits.into_iter().map(convert).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_are_right_in_all_encodings() {
        // An emoji, a combining mark, `\r\n` and a single `\r`.
        let text = "a🦀e\u{301}b\r\nc\rd";
        for (encoding, columns) in [
            (PositionEncoding::Utf8, [0, 1, 5, 6, 8, 9]),
            (PositionEncoding::Utf16, [0, 1, 3, 4, 5, 6]),
            (PositionEncoding::Utf32, [0, 1, 2, 3, 4, 5]),
        ] {
            let positions = PositionIndex::new(text, encoding);
            for (offset, character) in [0, 1, 5, 6, 8, 9].into_iter().zip(columns) {
                let position = Position { line: 0, character };
                assert_eq!(positions.position(offset), position, "{encoding:?}");
                assert_eq!(positions.offset(position), offset, "{encoding:?}");
            }
            assert_eq!(positions.position(11), Position { line: 1, character: 0 });
            assert_eq!(positions.position(13), Position { line: 2, character: 0 });
            assert_eq!(positions.offset(Position { line: 0, character: 99 }), 9);
            assert_eq!(positions.offset(Position { line: 9, character: 0 }), text.len());
        }
    }
}
