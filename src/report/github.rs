//! Workflow commands of GitHub Actions, one per diagnostic. GitHub shows them next to the lines.

use super::omissions::{Notice, description};
use super::{FileReport, Root, escape, logs};
use crate::diagnostic::Level;
use crate::diagnostic::omission::OmissionKind;
use crate::source::text::LineIndex;
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Maximum number of omissions that one annotation lists.
const MAX_OMISSIONS: usize = 20;

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &FileReport<'_>, root: &Root, out: &mut String) {
    let index = LineIndex::new(report.text);
    let path = root.path(report.path);
    for (level, diagnostic) in report.full_diagnostics() {
        let start = index.position(diagnostic.span.start);
        let end = index.position(diagnostic.span.end);
        // Writing to a string cannot fail.
        let _ = write!(out, "::{} file={},line={}", level.word(), property(&path), start.line);
        // GitHub only accepts columns if the span is on one line.
        if start.line == end.line {
            let _ = write!(out, ",col={},endColumn={}", start.column, end.column);
        }
        let _ = write!(out, ",endLine={},title={}", end.line, property(diagnostic.lint));

        // The log only shows the message, so it includes the position.
        let mut message = format!(
            "{}:{}:{}: [{}] {}",
            escape::line(&path),
            start.line,
            start.column,
            diagnostic.lint,
            escape::line(&super::headline(diagnostic).replace('\n', " ")),
        );
        if let Some(help) = super::advice(diagnostic) {
            let _ = write!(message, "\nhelp: {}", escape::line(help));
        }
        let _ = writeln!(out, "::{}", data(&message));
    }
}

/// Returns the annotations for what was not checked. There is one for each kind, since GitHub only shows ten
/// notices for a step.
pub(super) fn end(notices: &[Notice<'_>], root: &Root) -> String {
    let mut by_kind: BTreeMap<OmissionKind, Vec<&Notice<'_>>> = BTreeMap::new();
    for notice in notices {
        by_kind.entry(notice.omission.kind).or_default().push(notice);
    }

    let mut out = String::new();
    for (kind, notices) in by_kind {
        let count = notices.iter().map(|notice| notice.omission.count()).sum();
        let title = format!("not checked: {}", kind.describe(count));

        let mut lines = vec![title.clone()];
        for Notice { path, omission, .. } in notices.iter().take(MAX_OMISSIONS) {
            lines.push(escape::line(&format!(
                "in `{}`: {}",
                root.directory_or_file(path),
                description(omission)
            )));
        }
        if notices.len() > MAX_OMISSIONS {
            lines.push(format!(
                "and {} more; --format json lists all",
                notices.len() - MAX_OMISSIONS
            ));
        }

        let command = if notices[0].level == Level::Deny { "error" } else { "notice" };
        let _ =
            writeln!(out, "::{command} title={}::{}", property(&title), data(&lines.join("\n")));
    }
    out
}

/// Escapes `text` for the message of a command.
fn data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

/// Escapes `text` for the value of a property.
fn property(text: &str) -> String {
    logs::for_terminal(&data(text)).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn special_characters_of_commands_are_escaped() {
        assert_eq!(data("50%, a:b\r\nc"), "50%25, a:b%0D%0Ac");
        assert_eq!(property("50%, a:b\n"), "50%25%2C a%3Ab%0A");
    }
}
