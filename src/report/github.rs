//! Workflow commands of GitHub Actions, one per diagnostic. GitHub shows them next to the lines.
//!
//! ```text
//! ::error file=main.tf,line=2,col=3,endColumn=6,endLine=2,title=LINT::main.tf:2:3: [LINT] MESSAGE
//! ```

use super::omissions::{OmissionNotice, describe_omission};
use super::{ReportedFile, Root, escape, further_lines, headline, logs};
use crate::diagnostic::omission::OmissionKind;
use crate::diagnostic::{Diagnostic, Level};
use crate::source::text::{LineIndex, Position};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Maximum number of omissions that one annotation lists.
const MAX_OMISSIONS: usize = 20;

/// Maximum length of a message in UTF-16 code units. GitHub cuts a longer one without saying so.
const MAX_MESSAGE_LENGTH: usize = 4096;

/// Appends the diagnostics of `report`.
pub(super) fn render(report: &ReportedFile<'_>, root: &Root, out: &mut String) {
    let index = LineIndex::new(report.text);
    let path = root.path(report.path);
    let file = escape_property(&root.reviewed_path(report.path).file);

    for (level, diagnostic) in report.diagnostics() {
        let start = index.position(diagnostic.span.start);
        let end = index.position(diagnostic.span.end);
        let title = escape_property(diagnostic.lint);
        let message = escape_message(&shortened(message(diagnostic, &path, start)));

        // Writing to a string cannot fail.
        let _ = write!(out, "::{} file={file},line={}", level.word(), start.line);
        // GitHub only accepts columns if the span is on one line.
        if start.line == end.line {
            let _ = write!(out, ",col={},endColumn={}", start.column, end.column);
        }
        let _ = writeln!(out, ",endLine={},title={title}::{message}", end.line);
    }
}

/// Returns the message for a diagnostic. The log only shows the message, so it repeats the path and the position.
fn message(diagnostic: &Diagnostic, path: &str, Position { line, column }: Position) -> String {
    let path = escape::line(path);
    let headline = escape::line(&headline(diagnostic).replace('\n', " "));

    let mut message = format!("{path}:{line}:{column}: [{}] {headline}", diagnostic.lint);
    for line in further_lines(diagnostic) {
        let _ = write!(message, "\n{}", escape::line(&line));
    }
    message
}

/// Returns the annotations for what was not checked. There is one annotation for each kind, since GitHub only shows
/// ten notices for a step.
pub(super) fn end(notices: &[OmissionNotice<'_>], root: &Root) -> String {
    let mut by_kind: BTreeMap<OmissionKind, Vec<&OmissionNotice<'_>>> = BTreeMap::new();
    for notice in notices {
        by_kind.entry(notice.omission.kind).or_default().push(notice);
    }

    by_kind.into_iter().map(|(kind, notices)| annotation(kind, &notices, root)).collect()
}

/// Returns the command that lists the `notices` of one kind.
fn annotation(kind: OmissionKind, notices: &[&OmissionNotice<'_>], root: &Root) -> String {
    let count = notices.iter().map(|notice| notice.omission.count()).sum();
    let title = format!("not checked: {}", kind.describe(count));

    let mut lines = vec![title.clone()];
    let (listed, others) = notices.split_at(notices.len().min(MAX_OMISSIONS));
    for OmissionNotice { path, omission, .. } in listed {
        let line =
            format!("in `{}`: {}", root.directory_or_file(path), describe_omission(omission));
        lines.push(escape::line(&line));
    }
    if !others.is_empty() {
        lines.push(format!("and {} more; --show-all lists them in the log", others.len()));
    }

    // The level depends only on the kind.
    let command = if notices[0].level == Level::Deny { "error" } else { "notice" };
    let message = escape_message(&shortened(lines.join("\n")));
    format!("::{command} title={}::{message}\n", escape_property(&title))
}

/// Ends a `message` with an ellipsis where GitHub would cut it.
fn shortened(mut message: String) -> String {
    if message.encode_utf16().count() <= MAX_MESSAGE_LENGTH {
        return message;
    }

    let mut length = 0;
    message.retain(|character| {
        length += character.len_utf16();
        length < MAX_MESSAGE_LENGTH
    });
    message + "…"
}

/// Escapes `text` for the message of a command.
fn escape_message(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

/// Escapes `text` for the value of a property.
fn escape_property(text: &str) -> String {
    logs::for_terminal(&escape_message(text)).replace(':', "%3A").replace(',', "%2C")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_message_that_github_would_cut_is_shortened() {
        assert_eq!(shortened("é".repeat(4096)), "é".repeat(4096));
        assert_eq!(shortened("é".repeat(4097)), "é".repeat(4095) + "…");
        assert_eq!(shortened("🦀".repeat(3000)), "🦀".repeat(2047) + "…");
    }

    #[test]
    fn special_characters_of_commands_are_escaped() {
        assert_eq!(escape_message("50%, a:b\r\nc"), "50%25, a:b%0D%0Ac");
        assert_eq!(escape_property("50%, a:b\n"), "50%25%2C a%3Ab%0A");
    }
}
