//! JUnit XML, which CI services display as test results. Each file with diagnostics is a test
//! suite, with a failed test for each diagnostic. A run without diagnostics is reported as one
//! passed test, because some services reject reports without tests. What was not checked is a suite of
//! skipped tests.

use super::omissions::{Notice, description};
use super::xml::escaped;
use super::{FileReport, Root};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::Level;
use crate::messages::skipped_file::NAME as SKIPPED;
use crate::source::text::{LineIndex, Position};
use foldhash::HashMap;
use std::fmt::Write as _;

/// The start of the report.
pub(super) const BEGIN: &str =
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"rf\">\n";

/// Returns the end of the report. `any` is whether there were diagnostics.
pub(super) fn end(any: bool, notices: &[Notice<'_>], root: &Root) -> String {
    const PASSED: &str = "  <testsuite name=\"rf\" tests=\"1\" failures=\"0\" errors=\"0\">\n    \
                          <testcase name=\"no findings\" classname=\"rf\"/>\n  </testsuite>\n";

    let mut out = String::from(if any { "" } else { PASSED });
    if !notices.is_empty() {
        write_omissions(notices, root, &mut out);
    }
    out + "</testsuites>\n"
}

/// Appends the suite for what was not checked. An omission that makes the run fail is a failed test.
fn write_omissions(notices: &[Notice<'_>], root: &Root, out: &mut String) {
    let tests = notices.len();
    let failures = notices.iter().filter(|notice| notice.level == Level::Deny).count();
    let skipped = tests - failures;
    let _ = writeln!(
        out,
        "  <testsuite name=\"not checked\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\" \
         skipped=\"{skipped}\">"
    );

    let mut names = HashMap::default();
    for Notice { path, omission, level } in notices {
        let path = escaped(&root.directory_or_file(path));
        let name = unique(format!("not checked: {} ({path})", omission.kind.name()), &mut names);
        let element = if *level == Level::Deny { "failure type=\"error\"" } else { "skipped" };
        let _ = writeln!(
            out,
            "    <testcase name=\"{name}\" classname=\"{path}\">\n      \
             <{element} message=\"{}\"/>\n    </testcase>",
            escaped(&description(omission)),
        );
    }
    out.push_str("  </testsuite>\n");
}

/// Appends the test suite for `report`.
pub(super) fn render(report: &FileReport<'_>, root: &Root, out: &mut String) {
    let plain_path = root.path(report.path);
    let path = escaped(&plain_path);
    if let [(Level::Warn, diagnostic)] = report.full_diagnostics()
        && diagnostic.lint == SKIPPED
    {
        return write_skipped_suite(&path, diagnostic, out);
    }

    // Writing to a string cannot fail.
    let count = report.full_diagnostics().len();
    let _ = writeln!(
        out,
        "  <testsuite name=\"{path}\" tests=\"{count}\" failures=\"{count}\" errors=\"0\">"
    );

    let index = LineIndex::new(report.text);
    let mut names = HashMap::default();
    for (level, diagnostic) in report.full_diagnostics() {
        let position = index.position(diagnostic.span.start);
        let Position { line, column } = position;
        let name = format!("{} ({path}:{line}:{column})", escaped(diagnostic.lint));
        let name = unique(name, &mut names);

        let _ = writeln!(
            out,
            "    <testcase name=\"{name}\" classname=\"{path}\" file=\"{path}\" line=\"{line}\">"
        );
        write_failure(&plain_path, position, *level, diagnostic, out);
        out.push_str("    </testcase>\n");
    }
    out.push_str("  </testsuite>\n");
}

/// Appends the suite of a file that was not checked. `path` is escaped.
fn write_skipped_suite(path: &str, reason: &Diagnostic, out: &mut String) {
    let _ = writeln!(
        out,
        "  <testsuite name=\"{path}\" tests=\"1\" failures=\"0\" errors=\"0\" skipped=\"1\">\n    \
         <testcase name=\"{SKIPPED} ({path})\" classname=\"{path}\" file=\"{path}\">\n      \
         <skipped message=\"{}\"/>\n    </testcase>\n  </testsuite>",
        escaped(&reason.message),
    );
}

/// Numbers a name that was used before, since GitLab only shows the first of several tests with one name.
fn unique(name: String, uses: &mut HashMap<String, usize>) -> String {
    let count = uses.entry(name.clone()).or_default();
    *count += 1;
    if *count == 1 { name } else { format!("{name} #{count}") }
}

/// Appends the `failure` element of a diagnostic. `path` is not escaped.
fn write_failure(
    path: &str,
    Position { line, column }: Position,
    level: Level,
    diagnostic: &FullDiagnostic,
    out: &mut String,
) {
    let level = level.word();
    let message = super::headline(diagnostic);

    let mut body = format!("{path}:{line}:{column}: {level}[{}] {message}", diagnostic.lint);
    if let Some(help) = super::advice(diagnostic) {
        let _ = write!(body, "\nhelp: {help}");
    }

    let _ = writeln!(
        out,
        "      <failure type=\"{level}\" message=\"{}\">{}</failure>",
        escaped(&message),
        escaped(&body).replace("&#10;", "\n"),
    );
}
