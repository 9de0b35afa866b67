//! Positions in a text: lines and columns of byte offsets, line endings and byte order marks.

use super::raw_bytes::ByteEscapes;
use crate::span::Span;
use std::ops::Range;
use std::sync::OnceLock;

/// The byte order mark that some editors write at the start of a file.
pub(crate) const BOM: char = '\u{feff}';

/// Checks whether `text` begins with a byte order mark.
pub(crate) fn has_bom(text: &str) -> bool {
    text.starts_with(BOM)
}

/// Returns `text` without its byte order mark.
pub(crate) fn strip_bom(text: &str) -> &str {
    text.trim_prefix(BOM)
}

/// A position in a text, as line and column.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) struct Position {
    /// The line, starting at 1.
    pub(crate) line: u32,
    /// The column, starting at 1, in characters.
    pub(crate) column: u32,
}

/// Interval in bytes at which characters are counted in advance, for columns in long lines.
const STRIDE: usize = 1024;

/// Index of the lines of a text, which converts byte offsets to positions.
///
/// Lines end with `\n` or `\r\n`; a single `\r` does not end a line. A byte order mark does not
/// count as a column.
#[derive(Clone, Debug)]
pub(crate) struct LineIndex<'t> {
    text: &'t str,
    /// The offset of the first byte of each line.
    line_starts: Vec<u32>,
    /// The number of characters before each multiple of [`STRIDE`]. Computed for the first position
    /// in a long line, so that not every position has to count them again.
    character_counts: OnceLock<Vec<u32>>,
    escapes: OnceLock<ByteEscapes>,
}

impl<'t> LineIndex<'t> {
    /// Creates the index of `text`, whose offsets must fit into 32 bits.
    pub(crate) fn new(text: &'t str) -> Self {
        let later_starts =
            memchr::memchr_iter(b'\n', text.as_bytes()).map(|newline| newline as u32 + 1);
        let line_starts = std::iter::once(0).chain(later_starts).collect();
        Self { text, line_starts, character_counts: OnceLock::new(), escapes: OnceLock::new() }
    }

    /// Converts an offset in the text to an offset in the file, whose comments may not be UTF-8.
    pub(crate) fn file_offset(&self, offset: u32) -> u32 {
        self.escapes.get_or_init(|| ByteEscapes::of(self.text)).file_offset(offset)
    }

    /// Returns the text.
    pub(crate) fn text(&self) -> &'t str {
        self.text
    }

    /// Returns the position of the byte at `offset`.
    ///
    /// An offset after the end is treated as the end, and an offset inside a character as its first byte.
    pub(crate) fn position(&self, offset: u32) -> Position {
        let offset = self.text.floor_char_boundary(offset as usize);
        let line = self.line_number(offset);
        let line_start = self.line_starts[line - 1] as usize;

        let is_after_bom = line_start == 0 && offset > 0 && has_bom(self.text);
        let column = self.characters_between(line_start, offset) - u32::from(is_after_bom) + 1;
        Position { line: line as u32, column }
    }

    /// Returns the byte range of the line that contains `offset`, without its line break but with a
    /// byte order mark. An offset after the end is treated as the end.
    pub(crate) fn line_around(&self, offset: usize) -> Range<usize> {
        let line = self.line_number(offset);
        let start = self.line_starts[line - 1] as usize;
        let Some(&next_start) = self.line_starts.get(line) else { return start..self.text.len() };

        let newline = next_start as usize - 1;
        let end = if self.text[start..newline].ends_with('\r') { newline - 1 } else { newline };
        start..end
    }

    /// Returns the span of `line` (starting at 1) without its line break and byte order mark, or
    /// `None` if the line does not exist.
    pub(crate) fn line_span(&self, line: u32) -> Option<Span> {
        let line_start = *self.line_starts.get(line.checked_sub(1)? as usize)?;
        let Range { mut start, end } = self.line_around(line_start as usize);
        if start == 0 && has_bom(self.text) {
            start = BOM.len_utf8();
        }
        Some(Span::new(start, end))
    }

    /// Returns the line that contains `offset`, starting at 1.
    fn line_number(&self, offset: usize) -> usize {
        self.line_starts.partition_point(|&start| start as usize <= offset)
    }

    /// Returns the number of characters that begin between the bytes `start` and `end`.
    fn characters_between(&self, start: usize, end: usize) -> u32 {
        if end - start <= 2 * STRIDE {
            return count_characters(&self.text.as_bytes()[start..end]);
        }
        self.characters_before(end) - self.characters_before(start)
    }

    /// Returns the number of characters that begin before the byte at `offset`, in the whole text.
    fn characters_before(&self, offset: usize) -> u32 {
        let bytes = self.text.as_bytes();
        let counts = self.character_counts.get_or_init(|| count_by_stride(bytes));

        let stride = offset / STRIDE;
        counts[stride] + count_characters(&bytes[stride * STRIDE..offset])
    }
}

/// Returns the number of characters before each multiple of [`STRIDE`] up to the end of `bytes`, starting with 0.
fn count_by_stride(bytes: &[u8]) -> Vec<u32> {
    let mut counts = Vec::with_capacity(bytes.len() / STRIDE + 1);
    let mut total = 0;

    counts.push(total);
    for chunk in bytes.as_chunks::<STRIDE>().0 {
        total += count_characters(chunk);
        counts.push(total);
    }
    counts
}

/// Returns the number of characters that begin in `bytes`, a part of a UTF-8 text.
fn count_characters(bytes: &[u8]) -> u32 {
    let is_continuation = |byte: u8| byte & 0b1100_0000 == 0b1000_0000;
    bytes.iter().filter(|&&byte| !is_continuation(byte)).count() as u32
}

/// A line ending.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum LineEnding {
    /// `\n`
    Lf,
    /// `\r\n`
    CrLf,
}

impl LineEnding {
    /// Returns the characters of the line ending.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Lf => "\n",
            Self::CrLf => "\r\n",
        }
    }
}

/// The line endings of a text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct LineEndings {
    /// The first line ending; `None` if the text has only one line.
    pub(crate) first: Option<LineEnding>,
    /// The first line ending that differs from it, if there are mixed line endings.
    pub(crate) different: Option<Span>,
}

impl LineEndings {
    /// Checks whether the text has mixed line endings.
    pub(crate) const fn mixed(self) -> bool {
        self.different.is_some()
    }
}

/// Returns the line endings of `text`.
pub(crate) fn line_endings(text: &str) -> LineEndings {
    let mut endings = text.match_indices('\n').map(|(newline, _)| line_ending_at(text, newline));
    let Some((first, _)) = endings.next() else {
        return LineEndings { first: None, different: None };
    };

    let different = endings.find(|&(ending, _)| ending != first).map(|(_, span)| span);
    LineEndings { first: Some(first), different }
}

/// Returns the line ending whose `\n` is at the offset `newline`, with its span.
fn line_ending_at(text: &str, newline: usize) -> (LineEnding, Span) {
    if text[..newline].ends_with('\r') {
        (LineEnding::CrLf, Span::new(newline - 1, newline + 1))
    } else {
        (LineEnding::Lf, Span::new(newline, newline + 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line_and_column(text: &str, offset: u32) -> (u32, u32) {
        let Position { line, column } = LineIndex::new(text).position(offset);
        (line, column)
    }

    #[test]
    fn lines_and_columns_start_at_one() {
        assert_eq!(line_and_column("", 0), (1, 1));
        assert_eq!(line_and_column("ab\ncd", 2), (1, 3));
        assert_eq!(line_and_column("ab\ncd", 3), (2, 1));
        assert_eq!(line_and_column("ab\n", 3), (2, 1));
    }

    #[test]
    fn columns_count_characters_not_bytes() {
        assert_eq!(line_and_column("é = \"🦀x\"", 10), (1, 7));
        assert_eq!(line_and_column("é = \"🦀x\"", 8), (1, 6), "inside the crab");
    }

    #[test]
    fn only_lf_and_crlf_end_a_line() {
        assert_eq!(line_and_column("a\r\nb", 3), (2, 1));
        assert_eq!(line_and_column("a\rb", 2), (1, 3));
    }

    #[test]
    fn byte_order_mark_has_no_column() {
        assert_eq!(line_and_column("\u{feff}a", 0), (1, 1));
        assert_eq!(line_and_column("\u{feff}a", 3), (1, 1));
        assert_eq!(
            line_and_column("\u{feff}a\n\u{feff}b", 8),
            (2, 2),
            "only at the start of the text"
        );
    }

    #[test]
    fn columns_of_long_lines_are_correct() {
        for text in ["é🦀x".repeat(2 * STRIDE), "x".repeat(8 * STRIDE), "\u{feff}é\n".repeat(3)]
        {
            for text in [format!("a\n{text}"), format!("\u{feff}{text}"), text] {
                let index = LineIndex::new(&text);
                let mut line = 1;
                let mut column = 1;
                for (offset, c) in text.char_indices() {
                    assert_eq!(index.position(offset as u32), Position { line, column });
                    match c {
                        BOM if offset == 0 => {}
                        '\n' => (line, column) = (line + 1, 1),
                        _ => column += 1,
                    }
                }
                assert_eq!(index.position(text.len() as u32), Position { line, column });
            }
        }
    }

    #[test]
    fn line_at_an_offset_excludes_its_line_break() {
        let around = |text: &str, offset| {
            let range = LineIndex::new(text).line_around(offset);
            text[range].to_owned()
        };
        assert_eq!(around("ab\r\nc\n", 3), "ab");
        assert_eq!(around("ab\r\nc\n", 4), "c");
        assert_eq!(around("ab\r\nc\n", 6), "");
        assert_eq!(around("\r\n", 0), "");
        assert_eq!(around("ab", 99), "ab");
    }

    #[test]
    fn offset_after_the_end_is_the_end() {
        assert_eq!(line_and_column("ab", 99), (1, 3));
    }

    #[test]
    fn line_spans_exclude_line_break_and_byte_order_mark() {
        let text = "\u{feff}ab\r\nc\n";
        let index = LineIndex::new(text);
        let lines: Vec<_> =
            (0..5).map(|line| index.line_span(line).map(|span| &text[span.range()])).collect();
        assert_eq!(lines, [None, Some("ab"), Some("c"), Some(""), None]);
    }

    #[test]
    fn line_span_of_only_a_byte_order_mark_is_empty() {
        assert_eq!(LineIndex::new("\u{feff}").line_span(1), Some(Span::new(3, 3)));
    }

    #[test]
    fn line_endings_contain_the_first_different_one() {
        assert_eq!(line_endings("a"), LineEndings { first: None, different: None });
        let endings = line_endings("a\r\nb\r\nc");
        assert_eq!((endings.first, endings.mixed()), (Some(LineEnding::CrLf), false));
        let endings = line_endings("a\nb\r\nc\n");
        assert_eq!(endings.first, Some(LineEnding::Lf));
        assert_eq!(endings.different, Some(Span::new(3, 5)));
        assert!(!line_endings("a\rb").mixed());
    }

    #[test]
    fn only_one_byte_order_mark_is_removed() {
        assert_eq!(strip_bom("\u{feff}\u{feff}a"), "\u{feff}a");
        assert!(has_bom("\u{feff}") && !has_bom("a"));
    }
}
