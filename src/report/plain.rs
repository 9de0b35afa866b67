//! Messages that are not diagnostics of lints, such as errors in the configuration or files that
//! cannot be written. They have the same format as diagnostics, but without the name of a lint.

use super::snippet::{Origins, ShownFile, Spot, last_line_of};
use super::{Style, escape, logs};
use crate::lint::Level;
use crate::source::text::LineIndex;
use crate::span::Span;
use annotate_snippets::{AnnotationKind, Group, Level as Severity};

/// A place in a text that a message refers to.
#[derive(Clone, Copy, Debug)]
pub struct LabeledSpan<'a> {
    /// The path of the file, as it is shown.
    pub path: &'a str,
    /// The text of the file.
    pub text: &'a str,
    /// The span in the text.
    pub span: Span,
    /// A short label; may be empty.
    pub label: &'a str,
}

/// Returns the line `error: SENTENCE` or `warning: SENTENCE`, with a line break.
pub fn message(level: Level, sentence: &str, style: Style) -> String {
    render(level, sentence, None, &[], None, style)
}

/// Returns the message with the source at `place` and an optional `help`.
pub fn message_at(
    level: Level,
    sentence: &str,
    place: &LabeledSpan<'_>,
    help: Option<&str>,
    style: Style,
) -> String {
    render(level, sentence, Some(place), &[], help, style)
}

/// Like [`message_at`], for a text in which the `hidden` spans are masked.
pub(crate) fn render(
    level: Level,
    sentence: &str,
    place: Option<&LabeledSpan<'_>>,
    hidden: &[Span],
    help: Option<&str>,
    style: Style,
) -> String {
    let severity = if level == Level::Deny { Severity::ERROR } else { Severity::WARNING };
    let mut group = Group::with_title(severity.primary_title(escape::line(sentence)));

    let origins = if let Some(place) = place {
        let file = ShownFile { path: place.path, index: &LineIndex::new(place.text), hidden };
        let spots = [Spot { span: place.span, label: place.label }];

        let mut origins = Origins::new(style, last_line_of(&spots, file.index));
        group = group.elements(origins.snippets(file, &spots, AnnotationKind::Primary));
        origins
    } else {
        Origins::new(style, 1)
    };
    if let Some(help) = help {
        let words = escape::wrapped(help, origins.prose_width());
        group = group.element(Severity::HELP.message(words));
    }

    let mut out = String::new();
    origins.render(&[group], &mut out);
    logs::without_commands(out)
}
