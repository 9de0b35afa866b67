//! Messages that are not diagnostics of lints, such as errors in the configuration or files that
//! cannot be written. They have the same format as diagnostics, but without the name of a lint.

use super::snippet::{ShownFile, SnippetLabel, SnippetRenderer, last_line_of, snippet_level};
use super::{Style, escape, logs};
use crate::diagnostic::Level;
use crate::source::text::LineIndex;
use crate::span::Span;
use annotate_snippets::{AnnotationKind, Group, Level as SnippetLevel};

/// A place in a text that a message refers to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LabeledSpan<'a> {
    /// The path of the file, as it is shown.
    pub(crate) path: &'a str,
    /// The text of the file.
    pub(crate) text: &'a str,
    /// The span in the text.
    pub(crate) span: Span,
    /// A short label; may be empty.
    pub(crate) label: &'a str,
}

/// Returns the line `error: SENTENCE` or `warning: SENTENCE`, with a line break.
pub(crate) fn message(level: Level, sentence: &str, style: Style) -> String {
    message_with_secrets(level, sentence, None, &[], None, style)
}

/// Returns the message with the source at `place` and an optional `help`.
pub(crate) fn message_at(
    level: Level,
    sentence: &str,
    place: &LabeledSpan<'_>,
    help: Option<&str>,
    style: Style,
) -> String {
    message_with_secrets(level, sentence, Some(place), &[], help, style)
}

/// Like [`message_at`], for a text in which the `hidden` spans are masked.
pub(crate) fn message_with_secrets(
    level: Level,
    sentence: &str,
    place: Option<&LabeledSpan<'_>>,
    hidden: &[Span],
    help: Option<&str>,
    style: Style,
) -> String {
    let mut group = Group::with_title(snippet_level(level).primary_title(escape::line(sentence)));

    let mut renderer = SnippetRenderer::new(style, 1);
    if let Some(place) = place {
        let index = LineIndex::new(place.text);
        let file = ShownFile { path: place.path, index: &index, hidden };
        let labels = [SnippetLabel { span: place.span, text: place.label }];

        renderer = SnippetRenderer::new(style, last_line_of(&labels, &index));
        group = group.elements(renderer.snippets(file, &labels, AnnotationKind::Primary));
    }
    if let Some(help) = help {
        let help = escape::wrapped(help, renderer.prose_width());
        group = group.element(SnippetLevel::HELP.message(help));
    }

    let mut out = String::new();
    renderer.render(&[group], &mut out);
    logs::without_commands(out)
}
