//! Conversion to annotate-snippets: excerpts with their annotations, and their origins.
//!
//! The *origin* of a snippet is its `path:line:column`. The crate would compute the position from the excerpt, whose
//! lines may be truncated. So it gets a placeholder as the path, which is replaced after rendering.

use super::excerpt::{ExcerptMark, SourceExcerpt, markable_range};
use super::{Style, escape};
use crate::diagnostic::Level;
use crate::source::text::{LineIndex, Position};
use crate::span::Span;
use annotate_snippets::{
    Annotation, AnnotationKind, Group, Level as SnippetLevel, Renderer, Snippet,
};
use unicode_width::UnicodeWidthStr;

/// The text before a help.
pub(super) const HELP_PREFIX: &str = "help: ";

/// Number of cells that the source gets, however narrow the terminal is.
pub(super) const MIN_SOURCE_WIDTH: usize = 20;

/// Maximum number of lines between two labels in the same snippet.
const MAX_DISTANCE: u32 = 40;

/// Delimiter of the placeholders for origins. It never occurs in text that is shown.
const DELIMITER: char = '\u{ffff}';

/// A snippet with its annotations.
pub(super) type LabeledSnippet = Snippet<'static, Annotation<'static>>;

/// A span that is underlined, with the text beside it.
pub(super) struct SnippetLabel<'a> {
    pub(super) span: Span,
    /// The text, which may be empty.
    pub(super) text: &'a str,
}

/// A file from which snippets are shown.
#[derive(Clone, Copy)]
pub(super) struct ShownFile<'a> {
    pub(super) path: &'a str,
    pub(super) index: &'a LineIndex<'a>,
    /// The spans of secrets, whose text is replaced.
    pub(super) hidden: &'a [Span],
}

/// The renderer for one message, which remembers the origins of its snippets.
pub(super) struct SnippetRenderer {
    style: Style,
    /// The origins, by the numbers in their placeholders.
    origins: Vec<String>,
    line_number_width: usize,
}

impl SnippetRenderer {
    /// Creates a renderer. `last_line` is the largest line number that will be shown.
    pub(super) fn new(style: Style, last_line: u32) -> Self {
        Self { style, origins: Vec::new(), line_number_width: last_line.to_string().len() }
    }

    /// Returns the width that is available for source next to the line numbers.
    pub(super) fn source_width(&self) -> usize {
        let gutter_width = self.line_number_width + " | ".len();
        self.style.width.saturating_sub(gutter_width).max(MIN_SOURCE_WIDTH)
    }

    /// Returns the width that is available for a help below a snippet.
    pub(super) fn prose_width(&self) -> usize {
        self.source_width().saturating_sub(HELP_PREFIX.len())
    }

    /// Returns the snippets for `labels` in one file. The first label is annotated as `first_kind`, and the others as
    /// context. The labels near the first label share its snippet.
    pub(super) fn snippets(
        &mut self,
        file: ShownFile<'_>,
        labels: &[SnippetLabel<'_>],
        first_kind: AnnotationKind,
    ) -> Vec<LabeledSnippet> {
        let Some(first) = labels.first() else { return Vec::new() };

        let line_of = |label: &SnippetLabel<'_>| file.index.position(label.span.start).line;
        let first_line = line_of(first);
        let (near, far): (Vec<_>, Vec<_>) =
            labels.iter().partition(|label| line_of(label).abs_diff(first_line) <= MAX_DISTANCE);

        let mut snippets = vec![self.snippet(file, &near, first_kind)];
        for label in far {
            snippets.push(self.snippet(file, &[label], AnnotationKind::Context));
        }
        snippets
    }

    fn snippet(
        &mut self,
        file: ShownFile<'_>,
        labels: &[&SnippetLabel<'_>],
        first_kind: AnnotationKind,
    ) -> LabeledSnippet {
        let ShownFile { path, index, hidden } = file;
        let text = index.text();

        let label_texts: Vec<String> =
            labels.iter().map(|label| escape::line(label.text)).collect();
        let mut marks = Vec::with_capacity(labels.len());
        for (label, label_text) in labels.iter().zip(&label_texts) {
            let label_width = if label_text.is_empty() { 0 } else { 1 + label_text.width() };
            let range = markable_range(text, label.span.range());
            marks.push(ExcerptMark { range, label_width, growth: 0 });
        }

        let margin = multiline_margin(text, &marks);
        let width = self.source_width().saturating_sub(margin).max(MIN_SOURCE_WIDTH);
        let excerpt = SourceExcerpt::new(index, hidden, &marks, width);

        let Position { line, column } = index.position(labels[0].span.start);
        let origin = self.add_origin(format!("{}:{line}:{column}", escape::line(path)));
        let first_line = excerpt.first_line(index);
        let mut snippet = Snippet::source(excerpt.source).line_start(first_line).path(origin);

        let mut kind = first_kind;
        for (range, label_text) in excerpt.ranges.into_iter().zip(label_texts) {
            let label = Some(label_text).filter(|text| !text.is_empty());
            snippet = snippet.annotation(kind.span(range).label(label));
            kind = AnnotationKind::Context;
        }
        snippet
    }

    /// Adds the origin of a snippet, and returns its placeholder.
    fn add_origin(&mut self, origin: String) -> String {
        let number = self.origins.len();
        self.origins.push(origin);
        format!("{DELIMITER}{number}{DELIMITER}")
    }

    /// Appends `groups` with a line break at the end.
    pub(super) fn render(&self, groups: &[Group<'_>], out: &mut String) {
        let renderer =
            if self.style.color { Renderer::styled().hyperlink(false) } else { Renderer::plain() };
        let message = renderer.term_width(self.style.width).render(groups);

        for line in message.lines() {
            self.push_with_origins(line.trim_end_matches(' '), out);
            out.push('\n');
        }
    }

    /// Appends a rendered `line`, with each placeholder replaced by its origin.
    fn push_with_origins(&self, line: &str, out: &mut String) {
        let mut rest = line;
        while let Some((before, after)) = rest.split_once(DELIMITER) {
            out.push_str(before);

            let (number, after) = after.split_once(DELIMITER).unwrap_or((after, ""));
            if let Ok(number) = number.parse::<usize>()
                && let Some(origin) = self.origins.get(number)
            {
                out.push_str(origin);
            }

            // Skip the position in the excerpt, which follows the placeholder.
            rest = after.trim_start_matches(|c: char| c == ':' || c.is_ascii_digit());
        }
        out.push_str(rest);
    }
}

/// Returns the number of the last line in which one of `labels` ends.
pub(super) fn last_line_of(labels: &[SnippetLabel<'_>], index: &LineIndex) -> u32 {
    labels.iter().map(|label| index.position(label.span.end).line).max().unwrap_or(1)
}

pub(super) fn snippet_level(level: Level) -> SnippetLevel<'static> {
    if level == Level::Deny { SnippetLevel::ERROR } else { SnippetLevel::WARNING }
}

/// Returns the number of cells to reserve left of the source, where annotations of several lines are drawn.
fn multiline_margin(text: &str, marks: &[ExcerptMark]) -> usize {
    let count = marks.iter().filter(|mark| text[mark.range.clone()].contains('\n')).count();
    if count == 0 { 0 } else { 1 + 2 * count.min(4) }
}
