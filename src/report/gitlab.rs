//! Code Quality reports for GitLab: a JSON array with one object per diagnostic.

use super::fingerprint::Fingerprinter;
use super::list::DiagnosticList;
use super::root::ReviewedPath;
use super::{ReportedFile, Root, headline};
use crate::diagnostic::Level;
use crate::source::text::LineIndex;
use serde::Serialize;

/// The start of the report.
pub(super) const BEGIN: &str = "[";

/// Appends the diagnostics of `report`.
pub(super) fn render(
    report: &ReportedFile<'_>,
    root: &Root,
    list: &mut DiagnosticList,
    out: &mut String,
) {
    let index = LineIndex::new(report.text);
    let mut fingerprinter = Fingerprinter::new(&index, &report.hidden);
    let path = root.path(report.path);
    let ReviewedPath { file, suffix } = root.reviewed_path(report.path);

    for (level, diagnostic) in report.diagnostics() {
        let lines = GitlabLines {
            begin: index.position(diagnostic.span.start).line,
            end: index.position(diagnostic.span.end).line,
        };
        let issue = GitlabIssue {
            description: format!("{}: {}{suffix}", diagnostic.lint, headline(diagnostic)),
            check_name: diagnostic.lint,
            fingerprint: fingerprinter.fingerprint(&path, diagnostic),
            severity: if *level == Level::Deny { "major" } else { "minor" },
            location: GitlabLocation { path: &file, lines },
        };
        list.push_json(&issue, out);
    }
}

/// Returns the end of the report.
pub(super) fn end(list: DiagnosticList) -> String {
    format!("{}\n", list.json_end())
}

#[derive(Serialize)]
struct GitlabIssue<'a> {
    description: String,
    check_name: &'a str,
    fingerprint: String,
    severity: &'static str,
    location: GitlabLocation<'a>,
}

#[derive(Serialize)]
struct GitlabLocation<'a> {
    path: &'a str,
    lines: GitlabLines,
}

#[derive(Serialize)]
struct GitlabLines {
    begin: u32,
    end: u32,
}
