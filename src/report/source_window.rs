//! Excerpts of a text: the lines that a message refers to, truncated to the width of the terminal,
//! with special characters replaced. Spans are converted to ranges of the excerpt. Its size is
//! limited, however long the text and its lines are.

use super::escape::{ELLIPSIS, Shown, is_plain, shown};
use crate::diagnostic::HIDDEN;
use crate::source::text::{LineIndex, ceil_char_boundary, floor_char_boundary};
use crate::span::{Span, overlapping};
use std::ops::Range;

/// Maximum number of lines in a marked span. Only the first line of longer spans is marked.
const MAX_LINES: usize = 40;
/// Number of cells that are shown before a marked span if its line is truncated.
const CONTEXT: usize = 8;

/// A marked span in an excerpt.
pub(super) struct Mark {
    /// The range in the text.
    pub(super) range: Range<usize>,
    /// Number of cells to reserve after it for its label.
    pub(super) room: usize,
    /// Number of cells by which a patch makes its line longer.
    pub(super) growth: usize,
}

/// Lines of a text, prepared for display.
pub(super) struct Excerpt {
    /// The lines, separated by `\n`.
    pub(super) source: String,
    /// The offset in the text at which the first line begins.
    pub(super) start: usize,
    /// The range of each mark in `source`, in the order of the marks.
    pub(super) ranges: Vec<Range<usize>>,
}

/// Returns `range` limited to `text` and to character boundaries, without a line break at its end.
/// If it has too many lines, only the first is included.
pub(super) fn fitted(text: &str, range: Range<usize>) -> Range<usize> {
    let start = floor_char_boundary(text, range.start);
    let end = ceil_char_boundary(text, range.end.max(start));

    let covered = &text[start..end];
    if covered.match_indices('\n').nth(MAX_LINES).is_some() {
        let end = covered.find('\n').map_or(end, |at| start + at);
        return fitted(text, start..end);
    }
    let covered = covered.strip_suffix('\n').map_or(covered, |c| c.strip_suffix('\r').unwrap_or(c));
    start..start + covered.len()
}

/// Returns the lines from the first to the last mark, each truncated to at most `width` cells
/// around its first mark. Marks must be [`fitted`]. Values at `hidden` spans are replaced.
pub(super) fn excerpt(index: &LineIndex, hidden: &[Span], marks: &[Mark], width: usize) -> Excerpt {
    let text = index.text();
    let first = marks.iter().map(|mark| mark.range.start).min().unwrap_or(0);
    let last = marks.iter().map(|mark| mark.range.end).max().unwrap_or(0);
    let mut excerpt = Excerpt {
        source: String::new(),
        start: index.line_around(first).start,
        ranges: marks.iter().map(|_| 0..0).collect(),
    };

    let mut at = excerpt.start;
    loop {
        let line = index.line_around(at);
        let next = text[line.end..].find('\n').map(|length| line.end + length + 1);
        push_line((text, hidden), &line, next.unwrap_or(usize::MAX), marks, width, &mut excerpt);
        match next {
            Some(next) if next <= last => at = next,
            _ => break,
        }
        excerpt.source.push('\n');
    }

    if excerpt.source.is_empty() || excerpt.source.ends_with('\n') {
        // An empty last line would not be displayed.
        excerpt.source.push(' ');
    }
    excerpt
}

/// Appends a line, truncated to `width`, and records the positions of marks that begin or end in
/// it. `next` is the start of the next line.
fn push_line(
    (text, hidden): (&str, &[Span]),
    line: &Range<usize>,
    next: usize,
    marks: &[Mark],
    width: usize,
    excerpt: &mut Excerpt,
) {
    let holds = |at: usize| line.start <= at && at < next;
    let grows = marks.iter().filter(|mark| holds(mark.range.start)).map(|mark| mark.growth);
    let width = width.saturating_sub(grows.sum()).max(2 * CONTEXT);
    let window = window(text, line, marks, width);

    let begin = excerpt.source.len();
    if window.start > line.start {
        excerpt.source.push(ELLIPSIS);
    }
    for (mark, range) in marks.iter().zip(&mut excerpt.ranges) {
        // Positions before the window are moved to its ellipsis.
        if holds(mark.range.start) && mark.range.start < window.start {
            range.start = begin;
        }
        if holds(mark.range.end) && mark.range.end < window.start {
            range.end = excerpt.source.len();
        }
    }

    push_window(text, hidden, &window, marks, excerpt);
    record_marks(window.end, marks, excerpt);

    let end = excerpt.source.len();
    if window.end < line.end {
        excerpt.source.push(ELLIPSIS);
    }
    for (mark, range) in marks.iter().zip(&mut excerpt.ranges) {
        if holds(mark.range.start) && mark.range.start > window.end {
            range.start = end;
        }
        if holds(mark.range.end) && mark.range.end > window.end {
            range.end = excerpt.source.len();
        }
    }
}

/// Appends the part of a line that is shown, and records the positions of the marks in it.
fn push_window(
    text: &str,
    hidden: &[Span],
    window: &Range<usize>,
    marks: &[Mark],
    excerpt: &mut Excerpt,
) {
    let whole = &text[window.clone()];
    let hidden = overlapping(hidden, Span::from(window.clone()));
    if is_plain(whole) && hidden.is_empty() {
        let begin = excerpt.source.len();
        let moved = |at: usize| window.contains(&at).then(|| begin + (at - window.start));
        for (mark, range) in marks.iter().zip(&mut excerpt.ranges) {
            *range = moved(mark.range.start).unwrap_or(range.start)
                ..moved(mark.range.end).unwrap_or(range.end);
        }
        return excerpt.source.push_str(whole);
    }

    let mut before = None;
    let mut secret: Option<Span> = None;
    for (at, c) in whole.char_indices() {
        record_marks(window.start + at, marks, excerpt);
        let holds_it = |span: &&Span| span.range().contains(&(window.start + at));
        if let Some(span) = hidden.iter().find(holds_it) {
            // Insert the placeholder once per line, regardless of the length of the value.
            if secret.replace(*span) != Some(*span) {
                excerpt.source.push_str(HIDDEN);
            }
            before = Some(')');
            continue;
        }

        // A byte order mark is only shown if it is marked itself.
        let unseen = c == '\u{feff}'
            && window.start + at == 0
            && !marks.iter().any(|mark| mark.range == (0..c.len_utf8()));
        match shown(c, before) {
            _ if unseen => {}
            Shown::Itself(_) => excerpt.source.push(c),
            Shown::As(shown) => excerpt.source.push_str(&shown),
        }
        before = Some(c);
    }
}

/// Records the end of the excerpt as the position of marks that begin or end at byte `at` of the
/// text.
fn record_marks(at: usize, marks: &[Mark], excerpt: &mut Excerpt) {
    for (mark, range) in marks.iter().zip(&mut excerpt.ranges) {
        if mark.range.start == at {
            range.start = excerpt.source.len();
        }
        if mark.range.end == at {
            range.end = excerpt.source.len();
        }
    }
}

/// Returns the part of `line` to show: the whole line if it fits into `width`, otherwise the part
/// around its first mark. Only reads as much of the line as necessary.
fn window(text: &str, line: &Range<usize>, marks: &[Mark], width: usize) -> Range<usize> {
    let is_short = line.len() <= width && is_plain(&text[line.clone()]);
    if is_short || forward(text, line.start, line.end, width) == line.end {
        return line.clone();
    }

    let inside = |mark: &&Mark| mark.range.start <= line.end && mark.range.end >= line.start;
    let cells = width.saturating_sub(2);
    let Some(mark) = marks.iter().find(inside) else {
        return line.start..forward(text, line.start, line.end, cells + 1);
    };

    // Truncate the line only at its end, if the marks and their labels still fit.
    let from_start = forward(text, line.start, line.end, cells + 1);
    let fits = |mark: &Mark| {
        let room = mark.room.max(CONTEXT / 2);
        mark.range.end <= from_start && width_of(&text[line.start..mark.range.end]) + room <= width
    };
    if marks.iter().filter(inside).all(fits) {
        return line.start..from_start;
    }

    // If the span began in an earlier line, show its end.
    let focus = if mark.range.start < line.start {
        mark.range.end.min(line.end)..mark.range.end.min(line.end)
    } else {
        mark.range.start..mark.range.end.min(line.end)
    };
    let focus_end = forward(text, focus.start, focus.end, cells.saturating_sub(CONTEXT));
    let focus_cells = width_of(&text[focus.start..focus_end]).max(1);
    let spare = cells.saturating_sub(focus_cells);
    let room = spare.saturating_sub(mark.room).max(CONTEXT.min(spare));
    let before = room.min((spare / 2).max(CONTEXT.min(spare)));

    let start = backward(text, line.start, focus.start, before);
    let cells = if start == line.start { cells + 1 } else { cells };
    let end = forward(text, start, line.end, cells);
    if end >= focus.end {
        return start..end;
    }
    // If the mark is truncated, its label is next to the remaining part.
    start..forward(text, start, line.end, cells - mark.room.min(cells / 2))
}

/// Returns the width of `text` in cells.
fn width_of(text: &str) -> usize {
    let mut before = None;
    let mut width = 0;
    for c in text.chars() {
        width += shown(c, before).width();
        before = Some(c);
    }
    width
}

/// Returns the end of the longest sequence of characters that starts at `start`, ends at `end` or
/// before, and fits into `cells`. Characters without a width are kept with the previous one, up to
/// a limit.
fn forward(text: &str, start: usize, end: usize, cells: usize) -> usize {
    let mut width = 0;
    let mut before = None;
    for (count, (at, c)) in text[start..end].char_indices().enumerate() {
        width += shown(c, before).width();
        if width > cells || count > cells * 4 {
            return start + at;
        }
        before = Some(c);
    }
    end
}

/// Returns the start of the longest sequence of characters that ends at `end`, starts at `start` or
/// after, and fits into `cells`. It does not begin with a character without a width.
fn backward(text: &str, start: usize, end: usize, cells: usize) -> usize {
    let mut width = 0;
    let mut from = end;
    for (count, (at, c)) in text[start..end].char_indices().rev().enumerate() {
        let own = shown(c, None).width();
        width += own;
        if width > cells || count > cells * 4 {
            break;
        }
        if own > 0 {
            from = start + at;
        }
    }
    from
}

#[cfg(test)]
mod tests;
