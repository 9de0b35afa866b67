//! Checkstyle XML, which Jenkins and reviewdog read. Only files with diagnostics are listed.

use super::root::ReviewedPath;
use super::xml::escaped;
use super::{ReportedFile, Root, headline};
use crate::source::text::{LineIndex, Position};
use std::fmt::Write as _;

/// The start of the report.
pub(super) const BEGIN: &str =
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<checkstyle version=\"4.3\">\n";

/// The end of the report.
pub(super) const END: &str = "</checkstyle>\n";

/// Appends the element for `report`.
pub(super) fn render(report: &ReportedFile<'_>, root: &Root, out: &mut String) {
    let index = LineIndex::new(report.text);
    let ReviewedPath { file, suffix } = root.reviewed_path(report.path);

    // Writing to a string cannot fail.
    let _ = writeln!(out, "  <file name=\"{}\">", escaped(&file));
    for (level, diagnostic) in report.diagnostics() {
        let Position { line, column } = index.position(diagnostic.span.start);
        let _ = writeln!(
            out,
            "    <error line=\"{line}\" column=\"{column}\" severity=\"{}\" message=\"{}\" source=\"{}\"/>",
            level.word(),
            escaped(&(headline(diagnostic) + &suffix)),
            escaped(diagnostic.lint),
        );
    }
    out.push_str("  </file>\n");
}
