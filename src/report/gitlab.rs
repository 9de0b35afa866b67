//! Code Quality reports for GitLab: a JSON array with one object per diagnostic.

use super::fingerprint::Fingerprints;
use super::{FileReport, Root};
use crate::lint::Level;
use crate::source::text::LineIndex;
use serde::Serialize;

/// The start of the report.
pub(super) const BEGIN: &str = "[";

/// Returns the end of the report. `any` is whether there were diagnostics.
pub(super) fn end(any: bool) -> String {
    if any { "\n]\n" } else { "]\n" }.to_owned()
}

/// Appends the diagnostics of `report`. `first` is whether none were written before.
pub(super) fn render(report: &FileReport<'_>, root: &Root, first: bool, out: &mut String) {
    let index = LineIndex::new(report.text);
    let mut fingerprints = Fingerprints::new((report.text, &report.hidden), &index);
    let path = root.path(report.path);
    for (at, (level, diagnostic)) in report.full_diagnostics().iter().enumerate() {
        out.push_str(if first && at == 0 { "\n" } else { ",\n" });
        let entry = Entry {
            description: format!("{}: {}", diagnostic.lint, super::headline(diagnostic)),
            check_name: diagnostic.lint,
            fingerprint: fingerprints.next(&path, diagnostic),
            severity: if *level == Level::Deny { "major" } else { "minor" },
            location: Location {
                path: &path,
                lines: Lines {
                    begin: index.position(diagnostic.span.start).line,
                    end: index.position(diagnostic.span.end).line,
                },
            },
        };
        // This cannot fail for strings and numbers.
        out.push_str(&serde_json::to_string(&entry).unwrap_or_default());
    }
}

#[derive(Serialize)]
struct Entry<'a> {
    description: String,
    check_name: &'a str,
    fingerprint: String,
    severity: &'static str,
    location: Location<'a>,
}

#[derive(Serialize)]
struct Location<'a> {
    path: &'a str,
    lines: Lines,
}

#[derive(Serialize)]
struct Lines {
    begin: u32,
    end: u32,
}
