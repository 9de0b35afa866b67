//! Excerpts of a text: the lines that a message refers to, truncated to the width of the terminal, with special
//! characters and secrets replaced.
//!
//! The size of an excerpt is limited, however long the text and its lines are.

mod window;

use super::escape::{ELLIPSIS, ShownChar, is_plain};
use crate::diagnostic::HIDDEN;
use crate::source::text::{BOM, LineIndex};
use crate::span::{Span, overlapping};
use crate::text::strip_line_break;
use std::ops::Range;

/// Maximum number of lines in a marked span. Only the first line of longer spans is marked.
const MAX_LINES: usize = 40;

/// A range of a text that an excerpt has to show.
pub(super) struct ExcerptMark {
    pub(super) range: Range<usize>,
    /// Number of cells to reserve after it for its label.
    pub(super) label_width: usize,
    /// Number of cells by which a patch makes its line longer.
    pub(super) growth: usize,
}

/// Lines of a text, prepared for display.
pub(super) struct SourceExcerpt {
    /// The lines, separated by `\n`.
    pub(super) source: String,
    /// The range of each mark in `source`, in the order of the marks.
    pub(super) ranges: Vec<Range<usize>>,
    /// The offset in the text at which the first line begins.
    start: usize,
}

impl SourceExcerpt {
    /// Returns the lines from the first to the last mark, each truncated to at most `width` cells around its first
    /// mark. The ranges of the marks must be [markable](markable_range). Values at `hidden` spans are replaced.
    pub(super) fn new(
        index: &LineIndex,
        hidden: &[Span],
        marks: &[ExcerptMark],
        width: usize,
    ) -> Self {
        let text = index.text();
        let marks_start = marks.iter().map(|mark| mark.range.start).min().unwrap_or(0);
        let marks_end = marks.iter().map(|mark| mark.range.end).max().unwrap_or(0);
        let start = index.line_around(marks_start).start;

        let ranges = vec![0..0; marks.len()];
        let mut builder =
            ExcerptBuilder { text, hidden, marks, width, source: String::new(), ranges };
        let mut line_start = start;
        loop {
            let line = index.line_around(line_start);
            let next_line = text[line.end..].find('\n').map(|length| line.end + length + 1);
            builder.push_line(&line, next_line);

            match next_line {
                Some(next_line) if next_line <= marks_end => line_start = next_line,
                _ => break,
            }
            builder.source.push('\n');
        }

        // An empty last line would not be displayed.
        let ExcerptBuilder { mut source, ranges, .. } = builder;
        if source.is_empty() || source.ends_with('\n') {
            source.push(' ');
        }
        Self { source, ranges, start }
    }

    /// Returns the number of the first line in the text of `index`.
    pub(super) fn first_line(&self, index: &LineIndex) -> usize {
        index.position(self.start as u32).line as usize
    }
}

/// Returns `range` limited to `text` and to character boundaries, without a line break at its end.
/// If it has too many lines, only the first line is included.
pub(super) fn markable_range(text: &str, range: Range<usize>) -> Range<usize> {
    let start = text.floor_char_boundary(range.start);
    let end = text.ceil_char_boundary(range.end.max(start));
    let covered = &text[start..end];

    let has_too_many_lines = covered.match_indices('\n').nth(MAX_LINES).is_some();
    let kept = match covered.split_once('\n') {
        Some((first_line, _)) if has_too_many_lines => first_line,
        _ => strip_line_break(covered),
    };
    start..start + kept.len()
}

/// The state of [`SourceExcerpt::new`].
struct ExcerptBuilder<'a> {
    text: &'a str,
    hidden: &'a [Span],
    marks: &'a [ExcerptMark],
    width: usize,
    source: String,
    ranges: Vec<Range<usize>>,
}

impl ExcerptBuilder<'_> {
    /// Appends a `line`, which does not include its line break, and places the marks that begin or end in it.
    fn push_line(&mut self, line: &Range<usize>, next_line: Option<usize>) {
        let with_line_break = line.start..next_line.unwrap_or(usize::MAX);
        let growth: usize = self
            .marks
            .iter()
            .filter(|mark| with_line_break.contains(&mark.range.start))
            .map(|mark| mark.growth)
            .sum();
        let window = window::choose(self.text, line, self.marks, self.width.saturating_sub(growth));

        // Marks outside of the window are moved to the ellipsis that stands for their text.
        let left_ellipsis = self.source.len();
        if window.start > line.start {
            self.source.push(ELLIPSIS);
        }
        self.place_marks(with_line_break.start..window.start, left_ellipsis);

        self.push_window(&window);
        self.place_marks_at(window.end);

        let right_ellipsis = self.source.len();
        if window.end < line.end {
            self.source.push(ELLIPSIS);
        }
        self.place_marks(window.end + 1..with_line_break.end, right_ellipsis);
    }

    /// Appends the part of a line that is shown, and places the marks in it.
    fn push_window(&mut self, window: &Range<usize>) {
        let hidden = overlapping(self.hidden, Span::from(window.clone()));
        if hidden.is_empty() && is_plain(&self.text[window.clone()]) {
            self.push_unchanged(window);
        } else {
            self.push_escaped(window, hidden);
        }
    }

    fn push_unchanged(&mut self, window: &Range<usize>) {
        let window_start = self.source.len();
        for (mark, range) in self.marks.iter().zip(&mut self.ranges) {
            if window.contains(&mark.range.start) {
                range.start = window_start + (mark.range.start - window.start);
            }
            if window.contains(&mark.range.end) {
                range.end = window_start + (mark.range.end - window.start);
            }
        }
        self.source.push_str(&self.text[window.clone()]);
    }

    fn push_escaped(&mut self, window: &Range<usize>, hidden: &[Span]) {
        let text = self.text;
        let mut previous = None;
        let mut last_secret = None;

        for (relative_offset, character) in text[window.clone()].char_indices() {
            let offset = window.start + relative_offset;
            self.place_marks_at(offset);

            if let Some(secret) = hidden.iter().find(|span| span.range().contains(&offset)) {
                // Insert the placeholder once per line, regardless of the length of the value.
                if last_secret != Some(secret) {
                    self.source.push_str(HIDDEN);
                    last_secret = Some(secret);
                }
                previous = HIDDEN.chars().next_back();
                continue;
            }

            // A byte order mark is only shown if it is marked itself.
            let is_byte_order_mark = offset == 0 && character == BOM;
            if !is_byte_order_mark || self.has_mark(0..BOM.len_utf8()) {
                ShownChar::new(character, previous).push_to(&mut self.source);
            }
            previous = Some(character);
        }
    }

    fn has_mark(&self, range: Range<usize>) -> bool {
        self.marks.iter().any(|mark| mark.range == range)
    }

    /// Places each start and end of a mark that is at `offset` in the text at the end of the excerpt.
    fn place_marks_at(&mut self, offset: usize) {
        self.place_marks(offset..offset + 1, self.source.len());
    }

    /// Places the marks that begin or end within `offsets` of the text. They begin at `shown_start` in the excerpt,
    /// and end at its current end.
    fn place_marks(&mut self, offsets: Range<usize>, shown_start: usize) {
        for (mark, range) in self.marks.iter().zip(&mut self.ranges) {
            if offsets.contains(&mark.range.start) {
                range.start = shown_start;
            }
            if offsets.contains(&mark.range.end) {
                range.end = self.source.len();
            }
        }
    }
}

#[cfg(test)]
mod tests;
