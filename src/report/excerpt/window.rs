//! Chooses the *window* of a line: the part that is shown if the line is too wide.
//!
//! ```text
//! …ce = "aws_instance", count = var.instance_count, tags = { name =…
//!                               ^^^^^^^^^^^^^^^^^^ label
//! ```
//!
//! Lines can be very long, so these functions only read as much of a line as they have to.

use super::ExcerptMark;
use crate::report::escape::{ShownChar, is_plain};
use std::ops::Range;

/// Number of cells that are shown before a mark if its line is truncated.
const CONTEXT: usize = 8;

/// Number of cells that a line gets, however much a patch makes it grow.
const MIN_WIDTH: usize = 2 * CONTEXT;

/// Number of characters per cell after which a window ends, since characters without a width fill no cell.
const MAX_CHARACTERS_PER_CELL: usize = 4;

/// Returns the part of `line` to show: the whole line if it fits into `width`, otherwise the part around its first
/// mark.
pub(super) fn choose(
    text: &str,
    line: &Range<usize>,
    marks: &[ExcerptMark],
    width: usize,
) -> Range<usize> {
    let width = width.max(MIN_WIDTH);
    let is_short = line.len() <= width && is_plain(&text[line.clone()]);
    if is_short || fitting_end(text, line.clone(), width) == line.end {
        return line.clone();
    }

    // Truncate the line only at its end, if its marks and their labels still fit. The ellipsis takes one cell.
    let prefix_end = fitting_end(text, line.clone(), width - 1);
    let fits_into_prefix = |mark: &ExcerptMark| {
        let room_after = mark.label_width.max(CONTEXT / 2);
        mark.range.end <= prefix_end
            && width_of(&text[line.start..mark.range.end]) + room_after <= width
    };

    let is_in_line =
        |mark: &&ExcerptMark| mark.range.start <= line.end && mark.range.end >= line.start;
    let Some(first_mark) = marks.iter().find(is_in_line) else { return line.start..prefix_end };
    if marks.iter().filter(is_in_line).all(fits_into_prefix) {
        return line.start..prefix_end;
    }
    around(text, line, first_mark, width)
}

/// Returns the part of `line` that shows `mark` with some context on both sides, and leaves room for its label.
fn around(text: &str, line: &Range<usize>, mark: &ExcerptMark, width: usize) -> Range<usize> {
    // If the mark began in an earlier line, only its end is of interest.
    let focus_end = mark.range.end.min(line.end);
    let focus_start = if mark.range.start < line.start { focus_end } else { mark.range.start };

    let between_ellipses = width - 2;
    let shown_focus_end = fitting_end(text, focus_start..focus_end, between_ellipses - CONTEXT);
    let focus_width = width_of(&text[focus_start..shown_focus_end]).max(1);

    // The focus is centered, unless its label needs the room. The context before it is kept in any case.
    let spare = between_ellipses.saturating_sub(focus_width);
    let centered = (spare / 2).min(spare.saturating_sub(mark.label_width));
    let width_before = centered.max(CONTEXT.min(spare));
    let start = fitting_start(text, line.start..focus_start, width_before);

    // At the start of the line, there is no left ellipsis.
    let available = if start == line.start { between_ellipses + 1 } else { between_ellipses };
    let end = fitting_end(text, start..line.end, available);
    if end >= focus_end {
        return start..end;
    }

    // If the mark is truncated, its label is next to the remaining part.
    let label_width = mark.label_width.min(available / 2);
    start..fitting_end(text, start..line.end, available - label_width)
}

/// Returns the width of `text` in cells.
fn width_of(text: &str) -> usize {
    let mut width = 0;
    let mut previous = None;
    for character in text.chars() {
        width += ShownChar::new(character, previous).width();
        previous = Some(character);
    }
    width
}

/// Returns the end of the longest prefix of `range` that fits into `max_width`. Characters without a width stay with
/// the character before them, up to a limit.
fn fitting_end(text: &str, range: Range<usize>, max_width: usize) -> usize {
    let mut width = 0;
    let mut previous = None;
    for (count, (offset, character)) in text[range.clone()].char_indices().enumerate() {
        width += ShownChar::new(character, previous).width();
        if width > max_width || count > max_width * MAX_CHARACTERS_PER_CELL {
            return range.start + offset;
        }
        previous = Some(character);
    }
    range.end
}

/// Returns the start of the longest suffix of `range` that fits into `max_width`, and does not begin with a character
/// without a width.
fn fitting_start(text: &str, range: Range<usize>, max_width: usize) -> usize {
    let mut width = 0;
    let mut start = range.end;
    for (count, (offset, character)) in text[range.clone()].char_indices().rev().enumerate() {
        let character_width = ShownChar::new(character, None).width();
        width += character_width;
        if width > max_width || count > max_width * MAX_CHARACTERS_PER_CELL {
            break;
        }
        if character_width > 0 {
            start = range.start + offset;
        }
    }
    start
}
