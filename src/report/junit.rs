//! JUnit XML, which CI services display as test results. Each file with diagnostics is a test
//! suite, with a failed test for each diagnostic. A run without diagnostics is reported as one
//! passed test, because some services reject reports without tests.

use super::xml::escaped;
use super::{FileReport, Root};
use crate::lint::Level;
use crate::messages::skipped_file::NAME as SKIPPED;
use crate::source::text::LineIndex;
use foldhash::HashMap;
use std::fmt::Write as _;

/// The start of the report.
pub(super) const BEGIN: &str =
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"rf\">\n";

/// Returns the end of the report. `any` is whether there were diagnostics.
pub(super) fn end(any: bool) -> String {
    const PASSED: &str = "  <testsuite name=\"rf\" tests=\"1\" failures=\"0\" errors=\"0\">\n    \
                          <testcase name=\"no findings\" classname=\"rf\"/>\n  </testsuite>\n";
    format!("{}</testsuites>\n", if any { "" } else { PASSED })
}

/// Appends the test suite for `report`.
pub(super) fn render(report: &FileReport<'_>, root: &Root, out: &mut String) {
    let index = LineIndex::new(report.text);
    let plain = root.path(report.path);
    let path = escaped(&plain);
    let count = report.diagnostics().len();
    // Writing to a string cannot fail.
    if let [(Level::Warn, diagnostic)] = report.diagnostics()
        && diagnostic.lint == SKIPPED
    {
        let _ = writeln!(
            out,
            "  <testsuite name=\"{path}\" tests=\"1\" failures=\"0\" errors=\"0\" skipped=\"1\">\n    \
             <testcase name=\"{SKIPPED} ({path})\" classname=\"{path}\" file=\"{path}\">\n      \
             <skipped message=\"{}\"/>\n    </testcase>\n  </testsuite>",
            escaped(&diagnostic.message),
        );
        return;
    }

    let _ = writeln!(
        out,
        "  <testsuite name=\"{path}\" tests=\"{count}\" failures=\"{count}\" errors=\"0\">"
    );
    let mut names: HashMap<String, usize> = HashMap::default();
    for (level, diagnostic) in report.diagnostics() {
        let at = index.position(diagnostic.span.start);
        let code = diagnostic.code.map(|code| format!(" ({code})")).unwrap_or_default();
        let word = level.word();
        let mut name = format!("{} ({path}:{}:{})", escaped(diagnostic.lint), at.line, at.column);
        // GitLab only shows the first of several tests with one name.
        let repeats = names.entry(name.clone()).or_default();
        *repeats += 1;
        if *repeats > 1 {
            let _ = write!(name, " #{repeats}");
        }

        let _ = writeln!(
            out,
            "    <testcase name=\"{name}\" classname=\"{path}\" file=\"{path}\" line=\"{}\">",
            at.line,
        );

        let mut body = format!(
            "{plain}:{}:{}: {word}[{}] {}{code}",
            at.line, at.column, diagnostic.lint, diagnostic.message
        );
        if let Some(help) = super::advice(diagnostic) {
            let _ = write!(body, "\nhelp: {help}");
        }
        let message = escaped(&format!("{}{code}", diagnostic.message));
        let _ = writeln!(
            out,
            "      <failure type=\"{word}\" message=\"{message}\">{}</failure>\n    </testcase>",
            escaped(&body).replace("&#10;", "\n"),
        );
    }
    out.push_str("  </testsuite>\n");
}
