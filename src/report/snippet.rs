//! Conversion to annotate-snippets: excerpts with their annotations, and origins with the position
//! in the file, which the crate would compute from the excerpt.

use super::source_window::{Excerpt, Mark, excerpt, fitted};
use super::{Style, escape};
use crate::source::text::{LineIndex, Position};
use crate::span::Span;
use annotate_snippets::{Annotation, AnnotationKind, Group, Renderer, Snippet};
use std::ops::Range;
use unicode_width::UnicodeWidthStr;

/// Maximum number of lines between two marks in the same snippet.
const MAX_DISTANCE: u32 = 40;
/// Delimiter of placeholders for origins, which [`Origins::render`] replaces. It never occurs in
/// text that is shown.
const DELIMITER: char = '\u{ffff}';

/// A span of a text with a label.
pub(super) struct Spot<'a> {
    /// The span.
    pub(super) span: Span,
    /// The label.
    pub(super) label: &'a str,
}

/// The origins of the snippets in a message, `path:line:column`.
pub(super) struct Origins {
    style: Style,
    places: Vec<String>,
    /// Width of the line numbers in cells.
    digits: usize,
}

impl Origins {
    /// Creates an empty list. `last_line` is the largest line number that will be shown.
    pub(super) fn new(style: Style, last_line: u32) -> Self {
        Self { style, places: Vec::new(), digits: last_line.to_string().len() }
    }

    /// Returns the width that is available for source next to the line numbers.
    pub(super) fn source_width(&self) -> usize {
        self.style.width.saturating_sub(self.digits + 3).max(20)
    }

    /// Returns the width that is available for prose below a snippet, after a prefix such as `help:
    /// `.
    pub(super) fn prose_width(&self) -> usize {
        self.source_width().saturating_sub("help: ".len())
    }

    /// Returns the snippets for `spots` in one text. If `primary` is set, the first spot is the
    /// main one of the message. Spots near the first are in the same snippet. Values at `hidden`
    /// spans are replaced.
    pub(super) fn snippets(
        &mut self,
        path: &str,
        (text, hidden): (&str, &[Span]),
        index: &LineIndex,
        spots: &[Spot<'_>],
        primary: bool,
    ) -> Vec<Snippet<'static, Annotation<'static>>> {
        let Some(first) = spots.first() else { return Vec::new() };
        let line = index.position(first.span.start).line;
        let (near, far): (Vec<_>, Vec<_>) = spots
            .iter()
            .partition(|spot| index.position(spot.span.start).line.abs_diff(line) <= MAX_DISTANCE);

        let mut snippets = vec![self.snippet(path, (text, hidden), index, &near, primary)];
        for spot in far {
            snippets.push(self.snippet(path, (text, hidden), index, &[spot], false));
        }
        snippets
    }

    fn snippet(
        &mut self,
        path: &str,
        (text, hidden): (&str, &[Span]),
        index: &LineIndex,
        spots: &[&Spot<'_>],
        primary: bool,
    ) -> Snippet<'static, Annotation<'static>> {
        let labels: Vec<String> = spots.iter().map(|spot| escape::line(spot.label)).collect();
        let marks: Vec<Mark> = spots
            .iter()
            .zip(&labels)
            .map(|(spot, label)| Mark {
                range: fitted(text, spot.span.range()),
                room: label.width() + usize::from(!label.is_empty()),
                growth: 0,
            })
            .collect();

        // Annotations of several lines are drawn to the left of the source.
        let is_multiline = |mark: &&Mark| text[mark.range.clone()].contains('\n');
        let margin = match marks.iter().filter(is_multiline).count() {
            0 => 0,
            count => 1 + 2 * count.min(4),
        };
        let width = self.source_width().saturating_sub(margin).max(20);
        let excerpt = excerpt(index, hidden, &marks, width);

        let Position { line, column } = index.position(spots[0].span.start);
        let origin = self.origin(format!("{}:{line}:{column}", escape::line(path)));
        let annotations =
            excerpt.ranges.iter().zip(labels).enumerate().map(|(at, (range, label))| {
                let primary = primary && at == 0;
                let kind = if primary { AnnotationKind::Primary } else { AnnotationKind::Context };
                kind.span(range.clone()).label((!label.is_empty()).then_some(label))
            });
        Snippet::source(excerpt.source.clone())
            .line_start(index.position(excerpt.start as u32).line as usize)
            .path(origin)
            .annotations(annotations)
    }

    /// Adds the origin of a snippet, and returns its placeholder.
    fn origin(&mut self, place: String) -> String {
        self.places.push(place);
        format!("{DELIMITER}{}{DELIMITER}", self.places.len() - 1)
    }

    /// Renders `groups` with a line break at the end.
    pub(super) fn render(&self, groups: &[Group<'_>], out: &mut String) {
        let renderer =
            if self.style.color { Renderer::styled().hyperlink(false) } else { Renderer::plain() };
        let message = renderer.term_width(self.style.width).render(groups);
        for line in message.lines() {
            let mut rest = line.trim_end_matches(' ');
            while let Some((before, after)) = rest.split_once(DELIMITER) {
                out.push_str(before);
                let (number, after) = after.split_once(DELIMITER).unwrap_or((after, ""));
                let origin = number.parse().ok().and_then(|at: usize| self.places.get(at));
                out.push_str(origin.map_or("", String::as_str));
                // Skip the position in the excerpt, which follows the placeholder.
                rest = after.trim_start_matches(|c: char| c == ':' || c.is_ascii_digit());
            }
            out.push_str(rest);
            out.push('\n');
        }
    }
}

/// Returns the lines of a text that contain the ranges of `patches`, and the position of the ranges
/// in them. The lines are at most `width` cells wide after the patches were applied.
pub(super) fn lines_of(
    index: &LineIndex,
    hidden: &[Span],
    patches: &[(Range<usize>, String)],
    width: usize,
) -> Excerpt {
    let first = |text: &str| text.lines().next().map_or(0, UnicodeWidthStr::width);
    let mark = |(range, new): &(Range<usize>, String)| {
        let growth = first(new).saturating_sub(first(&index.text()[range.clone()]));
        Mark { range: range.clone(), room: 0, growth }
    };
    let marks: Vec<Mark> = patches.iter().map(mark).collect();
    excerpt(index, hidden, &marks, width)
}
