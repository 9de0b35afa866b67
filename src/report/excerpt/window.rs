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

/// Returns the part of `line` to show: the whole line if it fits into `width`. Otherwise the line is cut on the right,
/// and also on the left if an underline would be out of view.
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

    // The ellipsis takes one cell.
    let prefix_end = fitting_end(text, line.clone(), width - 1);
    let starts_here = |mark: &&ExcerptMark| (line.start..=line.end).contains(&mark.range.start);
    let Some(first_mark) = marks.iter().find(starts_here) else { return line.start..prefix_end };

    // An underline that does not fit is still in view if it starts in the left half.
    let middle = fitting_end(text, line.clone(), width / 2);
    let is_in_view = |mark: &ExcerptMark| mark.range.end <= prefix_end || mark.range.start < middle;
    if marks.iter().filter(starts_here).all(is_in_view) {
        return line.start..end_for_mark(text, line.clone(), first_mark, width - 1);
    }
    around(text, line, first_mark, width)
}

/// Returns the part of `line` that shows `mark` with some context on both sides, and leaves room for its label.
fn around(text: &str, line: &Range<usize>, mark: &ExcerptMark, width: usize) -> Range<usize> {
    let focus_start = mark.range.start;
    let focus_end = mark.range.end.min(line.end);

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
    start..end_for_mark(text, start..line.end, mark, available)
}

/// Returns where to cut the `rest` of a line so that it fits into `width`. If that cuts `mark`, its label gets room
/// next to the remaining part.
fn end_for_mark(text: &str, rest: Range<usize>, mark: &ExcerptMark, width: usize) -> usize {
    let end = fitting_end(text, rest.clone(), width);
    let has_label_at_cut = end < mark.range.end && mark.range.end <= rest.end;
    if has_label_at_cut {
        fitting_end(text, rest, width - mark.label_width.min(width / 3))
    } else {
        end
    }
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
