//! Files that are not formatted. `rf check` reports each like an error of a lint, but the level cannot be set.

use super::snippet::MIN_SOURCE_WIDTH;
use super::{Style, escape};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::FormatPreview;
use crate::fmt::canonical::Rejection;
use crate::span::Span;
use anstyle::AnsiColor;
use std::fmt::Write as _;
use unicode_width::UnicodeWidthChar;

/// Name for a file that is not formatted.
pub(crate) const NAME: &str = "unformatted-file";

/// The page that `rf explain` shows for [`NAME`].
pub(super) const PAGE: &str = include_str!("unformatted.md");

/// Returns the diagnostic for a `text` that differs from the `formatted` text.
pub(crate) fn changed(text: &str, formatted: &str) -> Diagnostic {
    let span = first_changed_line(text, formatted);
    let diagnostic =
        Diagnostic::new(NAME, span, "the file is not formatted").label("first difference");
    diagnostic.fixed_by_formatting()
}

/// Returns the span of the first line of `text` that formatting changes, without its indentation.
fn first_changed_line(text: &str, formatted: &str) -> Span {
    let start: usize = text
        .split_inclusive('\n')
        .zip(formatted.split_inclusive('\n'))
        .take_while(|(old, new)| old == new)
        .map(|(old, _)| old.len())
        .sum();

    line_at(text, start)
}

/// Returns the span of the line that starts at the offset `start`, without its indentation.
fn line_at(text: &str, start: usize) -> Span {
    let line = text[start..].lines().next().unwrap_or_default();
    let indentation = line.len() - line.trim_start().len();
    Span::new(start + indentation, start + line.len())
}

/// Returns the diagnostic for a file whose formatted text has not passed a check.
pub(crate) fn rejected(reason: &Rejection) -> Diagnostic {
    Diagnostic::new(NAME, Span::default(), format!("cannot format the file: {reason}"))
}

/// Returns a text that only has the first difference of a preview, on its own line, and the span to underline there.
pub(super) fn excerpt_source(preview: &FormatPreview) -> (String, Span) {
    let start = preview.first_line - 1;
    let text = "\n".repeat(start) + &preview.first_difference;
    let span = line_at(&text, start);
    (text, span)
}

/// Appends the lines before and after formatting, in the layout of the patch of a fix.
///
/// ```text
///   |
/// 2 - name="web"
/// 2 + name = "web"
///   |
/// ```
pub(super) fn render_preview(preview: &FormatPreview, style: Style, out: &mut String) {
    const RED: anstyle::Style = AnsiColor::BrightRed.on_default();
    const GREEN: anstyle::Style = AnsiColor::BrightGreen.on_default();

    let FormatPreview { first_line, removed, added, .. } = preview;
    let last_line = first_line + removed.len().max(added.len()) - 1;
    let digits = last_line.to_string().len();
    let width = style.width.saturating_sub(digits + " + ".len()).max(MIN_SOURCE_WIDTH);

    // Writing to a string cannot fail.
    let _ = writeln!(out, "{:digits$} |", "");
    for (lines, sign, color) in [(removed, '-', RED), (added, '+', GREEN)] {
        for (number, line) in (*first_line..).zip(lines) {
            // Four spaces stand for a tab, as in the excerpt above the preview.
            let line = line.trim_end_matches(['\r', '\n']).replace('\t', "    ");
            let row = format!("{sign} {}", cut_to_width(&escape::line(&line), width));
            let row = row.trim_end();

            let _ = if style.color {
                writeln!(out, "{number:digits$} {color}{row}{color:#}")
            } else {
                writeln!(out, "{number:digits$} {row}")
            };
        }
    }
    let _ = writeln!(out, "{:digits$} |", "");
}

/// Returns the start of a line that fits in `width` cells, with an ellipsis if the rest is left out.
fn cut_to_width(line: &str, width: usize) -> String {
    let mut cells = 0;
    for (offset, character) in line.char_indices() {
        cells += character.width().unwrap_or_default();
        if cells >= width {
            return format!("{}{}", &line[..offset], escape::ELLIPSIS);
        }
    }
    line.to_owned()
}
