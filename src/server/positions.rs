//! Conversion between byte offsets and the positions of the protocol, in the negotiated encoding.

use crate::diagnostic::edit::{Edit, apply};
use crate::diff;
use crate::source::text::floor_char_boundary;
use crate::span::Span;
use gen_lsp_types::{Position, PositionEncodingKind, Range, TextEdit};
use similar::DiffOp;
use std::cell::Cell;
use std::time::{Duration, Instant};

/// Maximum time for finding a small difference between two texts.
const DIFF_TIME: Duration = Duration::from_millis(200);

/// Unit in which the columns of positions are counted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Encoding {
    Utf8,
    #[default]
    Utf16,
    Utf32,
}

impl Encoding {
    /// Chooses one of those that the client offers. UTF-8 needs no conversion; UTF-16 is the
    /// default of the protocol.
    pub(super) fn choose(offered: &[PositionEncodingKind]) -> Self {
        let known = offered.iter().filter_map(|kind| match kind {
            PositionEncodingKind::UTF8 => Some(Self::Utf8),
            PositionEncodingKind::UTF16 => Some(Self::Utf16),
            PositionEncodingKind::UTF32 => Some(Self::Utf32),
            PositionEncodingKind::Custom(_) => None,
        });
        let known: Vec<Self> = known.collect();
        if known.contains(&Self::Utf8) {
            return Self::Utf8;
        }
        known.first().copied().unwrap_or_default()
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

    fn of_char(self, c: char) -> usize {
        match self {
            Self::Utf8 => c.len_utf8(),
            Self::Utf16 => c.len_utf16(),
            Self::Utf32 => 1,
        }
    }
}

/// Index of the lines of a text. Unlike elsewhere, a single `\r` ends a line too, as the protocol
/// says.
pub(super) struct Positions<'t> {
    text: &'t str,
    encoding: Encoding,
    starts: Vec<usize>,
    /// The last offset that was converted, with its line and column. The next one is often on the
    /// same line, which can be long.
    last: Cell<(usize, usize, usize)>,
}

impl<'t> Positions<'t> {
    pub(super) fn new(text: &'t str, encoding: Encoding) -> Self {
        let bytes = text.as_bytes();
        let is_end = |at: &usize| bytes[*at] == b'\n' || bytes.get(at + 1) != Some(&b'\n');
        let ends = memchr::memchr2_iter(b'\n', b'\r', bytes).filter(is_end).map(|at| at + 1);
        let starts = std::iter::once(0).chain(ends).collect();
        Self { text, encoding, starts, last: Cell::default() }
    }

    /// Returns the position of the byte at `offset`. An offset inside a character is treated as its
    /// first byte.
    pub(super) fn position(&self, offset: usize) -> Position {
        let offset = floor_char_boundary(self.text, offset);
        let line = self.starts.partition_point(|start| *start <= offset) - 1;

        let (known, known_line, column) = self.last.get();
        let (from, column) = if line == known_line && known <= offset && known >= self.starts[line]
        {
            (known, column)
        } else {
            (self.starts[line], 0)
        };
        let column = column + self.encoding.length(&self.text[from..offset]);
        self.last.set((offset, line, column));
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
        let Some(&start) = self.starts.get(line) else { return self.text.len() };
        let end = self.starts.get(line + 1).copied().unwrap_or(self.text.len());
        let content = self.text[start..end].trim_end_matches(['\n', '\r']);

        let mut left = position.character as usize;
        for (at, c) in content.char_indices() {
            let units = self.encoding.of_char(c);
            if left < units {
                return start + at;
            }
            left -= units;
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

    /// Returns small edits that turn the text into `new`, so that an editor can keep its cursor and
    /// marks.
    pub(super) fn edits_to(&self, new: &str) -> Vec<TextEdit> {
        let edits = small_edits(self.text, new);
        assert_eq!(apply(self.text, &edits).as_deref(), Some(new));
        edits.iter().map(|edit| self.edit(edit)).collect()
    }
}

/// Returns edits that turn `old` into `new` and leave equal lines, and equal parts at the start and
/// end of changed lines, as they are.
pub(super) fn small_edits(old: &str, new: &str) -> Vec<Edit> {
    let old_lines: Vec<&str> = old.split_inclusive('\n').collect();
    let new_lines: Vec<&str> = new.split_inclusive('\n').collect();
    let deadline = Some(Instant::now() + DIFF_TIME);
    let ops = diff::operations(&old_lines, &new_lines, deadline);

    let length = |lines: &[&str]| lines.iter().map(|line| line.len()).sum::<usize>();
    let mut edits = Vec::new();
    let mut old_start = 0;
    let mut new_start = 0;
    for op in ops {
        let old_lines = &old_lines[op.old_range()];
        let new_lines = &new_lines[op.new_range()];
        let old_end = old_start + length(old_lines);
        let new_end = new_start + length(new_lines);

        match op {
            DiffOp::Equal { .. } => {}
            _ if old_lines.len() == new_lines.len() => {
                let mut start = old_start;
                for (old, new) in old_lines.iter().zip(new_lines) {
                    edits.extend(trimmed(start, old, new));
                    start += old.len();
                }
            }
            _ => {
                let replacement = &new[new_start..new_end];
                edits.extend(trimmed(old_start, &old[old_start..old_end], replacement));
            }
        }
        (old_start, new_start) = (old_end, new_end);
    }
    edits
}

/// Returns the edit that replaces `old`, which begins at `start`, with `new`, without the equal
/// characters at the start and the end. No position is between `\r` and `\n`, since editors do not
/// have one there.
fn trimmed(start: usize, old: &str, new: &str) -> Option<Edit> {
    if old == new {
        return None;
    }

    let same = |(a, b): &(char, char)| a == b;
    let mut prefix: usize =
        old.chars().zip(new.chars()).take_while(same).map(|(c, _)| c.len_utf8()).sum();
    let splits = |text: &str, at: usize| text[..at].ends_with('\r') && text[at..].starts_with('\n');
    prefix -= usize::from(splits(old, prefix) || splits(new, prefix));

    let old = &old[prefix..];
    let new = &new[prefix..];
    let ends = old.chars().rev().zip(new.chars().rev());
    let mut suffix: usize = ends.take_while(same).map(|(c, _)| c.len_utf8()).sum();
    let splits = splits(old, old.len() - suffix) || splits(new, new.len() - suffix);
    suffix -= usize::from(splits);

    let span = Span::new(start + prefix, start + prefix + old.len() - suffix);
    Some(Edit::replace(span, &new[..new.len() - suffix]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_are_right_in_all_encodings() {
        // An emoji, a combining mark, `\r\n` and a single `\r`.
        let text = "a🦀e\u{301}b\r\nc\rd";
        for (encoding, columns) in [
            (Encoding::Utf8, [0, 1, 5, 6, 8, 9]),
            (Encoding::Utf16, [0, 1, 3, 4, 5, 6]),
            (Encoding::Utf32, [0, 1, 2, 3, 4, 5]),
        ] {
            let positions = Positions::new(text, encoding);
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

    #[test]
    fn edits_are_small() {
        let old = "a = 1\nbb = 2\nc\n";
        let edits = small_edits(old, "a  = 1\nbb = 2\nc\nd\n");
        assert_eq!(edits, [Edit::insert(2, " "), Edit::insert(15, "d\n")]);
        assert_eq!(small_edits(old, old), []);
        assert_eq!(small_edits("a\r\n", "a\n"), [Edit::replace(Span::new(1, 3), "\n")]);
    }

    proptest::proptest! {
        #[test]
        fn edits_give_the_new_text(old in "[ab🦀é \r\n]{0,20}", new in "[ab🦀é \r\n]{0,20}") {
            assert_eq!(apply(&old, &small_edits(&old, &new)), Some(new));
        }
    }
}
