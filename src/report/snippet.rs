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

/// A file from which snippets are shown.
#[derive(Clone, Copy)]
pub(super) struct ShownFile<'a> {
    pub(super) path: &'a str,
    pub(super) index: &'a LineIndex<'a>,
    /// The spans of secrets, whose text is replaced.
    pub(super) hidden: &'a [Span],
}

/// Returns the number of the last line in which one of `spots` ends.
pub(super) fn last_line_of(spots: &[Spot<'_>], index: &LineIndex) -> u32 {
    spots.iter().map(|spot| index.position(spot.span.end).line).max().unwrap_or(1)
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

    /// Returns the snippets for `spots` in one file. The first spot is annotated as `first_kind`, and the
    /// others as context. Spots near the first are in the same snippet.
    pub(super) fn snippets(
        &mut self,
        file: ShownFile<'_>,
        spots: &[Spot<'_>],
        first_kind: AnnotationKind,
    ) -> Vec<Snippet<'static, Annotation<'static>>> {
        let Some(first) = spots.first() else { return Vec::new() };
        let line_of = |spot: &Spot<'_>| file.index.position(spot.span.start).line;
        let first_line = line_of(first);
        let (near, far): (Vec<_>, Vec<_>) =
            spots.iter().partition(|spot| line_of(spot).abs_diff(first_line) <= MAX_DISTANCE);

        let mut snippets = vec![self.snippet(file, &near, first_kind)];
        for spot in far {
            snippets.push(self.snippet(file, &[spot], AnnotationKind::Context));
        }
        snippets
    }

    fn snippet(
        &mut self,
        ShownFile { path, index, hidden }: ShownFile<'_>,
        spots: &[&Spot<'_>],
        first_kind: AnnotationKind,
    ) -> Snippet<'static, Annotation<'static>> {
        let text = index.text();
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
                let kind = if at == 0 { first_kind } else { AnnotationKind::Context };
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
    ShownFile { index, hidden, .. }: ShownFile<'_>,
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
