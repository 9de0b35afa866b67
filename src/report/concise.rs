//! The concise format, with one line per diagnostic: `path:line:col: level[name] message (CODE)`.

use super::{ReportedFile, Style, code_for_people, escape, logs, with_code};
use crate::diagnostic::Level;
use crate::diagnostic::facts::PathBase;
use crate::source::text::{LineIndex, Position};
use anstyle::AnsiColor;
use std::fmt::Write as _;

const ERROR: anstyle::Style = AnsiColor::BrightRed.on_default().bold();
const WARNING: anstyle::Style = AnsiColor::Yellow.on_default().bold();

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &ReportedFile<'_>, style: Style, out: &mut String) {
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
        let color = match level {
            _ if !style.color => anstyle::Style::new(),
            Level::Deny | Level::Forbid => ERROR,
            Level::Allow | Level::Warn => WARNING,
        };

        // Writing to a string cannot fail.
        let _ = writeln!(
            out,
            "{path}:{line}:{column}: {color}{}[{}]{color:#} {message}",
            level.word(),
            diagnostic.lint,
        );
    }
}
