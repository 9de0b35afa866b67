//! The concise format, with one line per diagnostic: `path:line:col: level[name] message (CODE)`.

use super::{FileReport, Style, escape, headline, logs};
use crate::lint::Level;
use crate::source::text::LineIndex;
use std::fmt::Write as _;

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &FileReport<'_>, style: Style, out: &mut String) {
    let index = LineIndex::new(report.text);
    let start = if logs::starts_command(report.path) { "./" } else { "" };
    let path = format!("{start}{}", escape::line(report.path));
    for (level, diagnostic) in report.full_diagnostics() {
        let at = index.position(diagnostic.span.start);
        let (on, off) = match level {
            _ if !style.color => ("", ""),
            Level::Deny => ("\u{1b}[1m\u{1b}[91m", "\u{1b}[0m"),
            Level::Allow | Level::Warn => ("\u{1b}[1m\u{1b}[33m", "\u{1b}[0m"),
        };
        let message = escape::line(&headline(diagnostic).replace('\n', " "));
        // Writing to a string cannot fail.
        let _ = writeln!(
            out,
            "{path}:{}:{}: {on}{}[{}]{off} {message}",
            at.line,
            at.column,
            level.word(),
            diagnostic.lint,
        );
    }
}
