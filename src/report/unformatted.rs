//! Files that are not formatted. `rf check` reports each like an error of a lint, but the level cannot be set.

use super::{Style, escape, logs, message};
use crate::diagnostic::full::FormatPreview;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::{Diagnostic, Level};
use crate::fmt::canonical::Rejection;
use crate::span::Span;
use crate::text::counted;
use std::fmt::Write as _;
use unicode_width::UnicodeWidthChar;

pub(crate) const NAME: &str = "unformatted-file";

pub(super) const PAGE: &str = include_str!("unformatted.md");

/// Maximum number of names in a [`list`], so that the diagnostics above it stay within reach.
const MAX_LISTED: usize = 50;

/// Reports the first line of `text` that is not like that of the `formatted` text.
pub(crate) fn changed(text: &str, formatted: &str) -> FullDiagnostic {
    let lines = text.split_inclusive('\n');
    let mut pairs = lines.clone().zip(formatted.split_inclusive('\n'));
    let number = pairs.position(|(old, new)| old != new).unwrap_or(formatted.lines().count());
    let start: usize = lines.take(number).map(str::len).sum();
    let line = text[start..].lines().next().unwrap_or_default();
    let span = Span::new(start + line.len() - line.trim_start().len(), start + line.len());

    let diagnostic = Diagnostic::new(NAME, span, "the file is not formatted")
        .label("first difference")
        .help("run `rf check --fix` or `rf fmt`");
    FullDiagnostic::from(diagnostic).fixed_by_formatting()
}

pub(crate) fn rejected(reason: &Rejection) -> FullDiagnostic {
    Diagnostic::new(NAME, Span::default(), format!("cannot format the file: {reason}")).into()
}

/// Appends the lines before and after formatting, in the layout of the patch of a fix.
pub(super) fn render_preview(preview: &FormatPreview, style: Style, out: &mut String) {
    const RED: &str = "\x1b[91m";
    const GREEN: &str = "\x1b[92m";
    const RESET: &str = "\x1b[0m";

    let FormatPreview { first_line, removed, added } = preview;
    let last_line = first_line + removed.len().max(added.len()) - 1;
    let digits = last_line.to_string().len();
    let width = style.width.saturating_sub(digits + " + ".len()).max(20);

    // Writing to a string cannot fail.
    let _ = writeln!(out, "{:digits$} |", "");
    for (lines, sign, color) in [(removed, '-', RED), (added, '+', GREEN)] {
        for (number, line) in (*first_line..).zip(lines) {
            // Four spaces stand for a tab, as in the excerpt above the preview.
            let line = line.trim_end_matches(['\r', '\n']).replace('\t', "    ");
            let text = cut_to_width(&escape::line(&line), width);
            let row = format!("{sign} {text}");
            let row = row.trim_end();
            let _ = if style.color {
                writeln!(out, "{number:digits$} {color}{row}{RESET}")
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

/// Returns a sentence such as "2 files are not formatted; run `rf fmt`".
pub(crate) fn summary(count: usize, command: &str) -> String {
    let verb = if count == 1 { "is" } else { "are" };
    format!("{} {verb} not formatted; run `{command}`", counted(count, "file"))
}

/// Returns one error that names all `paths`, or an empty text if there are none.
pub(crate) fn list(paths: &[&str], style: Style) -> String {
    if paths.is_empty() {
        return String::new();
    }

    let (listed, others) = paths.split_at(paths.len().min(MAX_LISTED));
    let mut lines = vec![message(Level::Deny, &summary(paths.len(), "rf fmt"), style)];
    lines.extend(listed.iter().map(|path| format!("  {}\n", logs::line(path))));
    if !others.is_empty() {
        lines.push(format!("  and {} more, which `rf fmt --check` lists\n", others.len()));
    }
    lines.concat() + "\n"
}
