//! The concise format, with one line per diagnostic: `path:line:col: level[name] message (CODE)`.

use super::{FileReport, Style, code_for_people, escape, logs, with_code};
use crate::diagnostic::Level;
use crate::diagnostic::facts::PathBase;
use crate::source::text::{LineIndex, Position};
use std::fmt::Write as _;

const BOLD_RED: &str = "\x1b[1m\x1b[91m";
const BOLD_YELLOW: &str = "\x1b[1m\x1b[33m";
const RESET: &str = "\x1b[0m";

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &FileReport<'_>, style: Style, out: &mut String) {
    let index = LineIndex::new(report.text);

    // A path such as `::error::a.tf` would start a command in the log of a CI service.
    let prefix = if logs::starts_command(report.path) { "./" } else { "" };
    let path = format!("{prefix}{}", escape::line(report.path));

    for (level, diagnostic) in report.diagnostics() {
        let Position { line, column } = index.position(diagnostic.span.start);
        let message = escape::line(
            &diagnostic.message_with_environments(PathBase::CurrentDirectory).replace('\n', " "),
        );
        let message = with_code(message, code_for_people(diagnostic, report.path));
        let (color, reset) = match level {
            _ if !style.color => ("", ""),
            Level::Deny => (BOLD_RED, RESET),
            Level::Allow | Level::Warn => (BOLD_YELLOW, RESET),
        };

        // Writing to a string cannot fail.
        let _ = writeln!(
            out,
            "{path}:{line}:{column}: {color}{}[{}]{reset} {message}",
            level.word(),
            diagnostic.lint,
        );
    }
}
