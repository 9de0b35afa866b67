//! JUnit XML, which CI services display as test results. Each file with diagnostics is a test
//! suite, with a failed test for each diagnostic. A run without diagnostics is reported as one
//! passed test, because some services reject reports without tests. What was not checked is a suite of
//! skipped tests.

use super::list::DiagnosticList;
use super::omissions::{OmissionNotice, describe_omission};
use super::xml::escaped;
use super::{ReportedFile, Root, further_lines, headline};
use crate::diagnostic::{Diagnostic, Level};
use crate::messages::skipped_file;
use crate::source::text::{LineIndex, Position};
use foldhash::HashMap;
use std::fmt::Write as _;

/// The start of the report.
pub(super) const BEGIN: &str =
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"rf\">\n";

/// The suite of a run without diagnostics.
const PASSED_SUITE: &str = r#"  <testsuite name="rf" tests="1" failures="0" errors="0">
    <testcase name="no findings" classname="rf"/>
  </testsuite>
"#;

/// Appends the test suite for `report`.
pub(super) fn render(report: &ReportedFile<'_>, root: &Root, out: &mut String) {
    let unescaped_path = root.path(report.path);
    let path = escaped(&unescaped_path);

    if let [(Level::Warn, diagnostic)] = report.diagnostics()
        && diagnostic.lint == skipped_file::NAME
    {
        write_skipped_suite(&path, diagnostic, out);
        return;
    }

    let count = report.diagnostics().len();
    // Writing to a string cannot fail.
    let _ = writeln!(
        out,
        r#"  <testsuite name="{path}" tests="{count}" failures="{count}" errors="0">"#
    );

    // The names of the tests keep a link, since several links may have one target.
    let file = root.reviewed_path(report.path).file;
    let file = escaped(&file);

    let index = LineIndex::new(report.text);
    let mut names = TestNames::default();
    for (level, diagnostic) in report.diagnostics() {
        let position = index.position(diagnostic.span.start);
        let Position { line, column } = position;
        let name = names.unique(format!("{} ({path}:{line}:{column})", escaped(diagnostic.lint)));

        let _ = writeln!(
            out,
            r#"    <testcase name="{name}" classname="{path}" file="{file}" line="{line}">"#
        );
        write_failure(&unescaped_path, position, *level, diagnostic, out);
        out.push_str("    </testcase>\n");
    }
    out.push_str("  </testsuite>\n");
}

/// Appends the `failure` element of a diagnostic.
fn write_failure(
    unescaped_path: &str,
    Position { line, column }: Position,
    level: Level,
    diagnostic: &Diagnostic,
    out: &mut String,
) {
    let level = level.word();
    let message = headline(diagnostic);

    let mut body =
        format!("{unescaped_path}:{line}:{column}: {level}[{}] {message}", diagnostic.lint);
    for line in further_lines(diagnostic) {
        let _ = write!(body, "\n{line}");
    }

    // Unlike an attribute, the text of an element can contain line breaks.
    let body = escaped(&body).replace("&#10;", "\n");
    let message = escaped(&message);
    let _ = writeln!(out, r#"      <failure type="{level}" message="{message}">{body}</failure>"#);
}

/// Appends the suite of a file that was not checked. `path` is escaped.
fn write_skipped_suite(path: &str, reason: &Diagnostic, out: &mut String) {
    let lint = skipped_file::NAME;
    let message = escaped(&reason.message);
    let _ = writeln!(
        out,
        r#"  <testsuite name="{path}" tests="1" failures="0" errors="0" skipped="1">
    <testcase name="{lint} ({path})" classname="{path}" file="{path}">
      <skipped message="{message}"/>
    </testcase>
  </testsuite>"#
    );
}

/// Returns the end of the report.
pub(super) fn end(list: DiagnosticList, notices: &[OmissionNotice<'_>], root: &Root) -> String {
    let mut out = String::new();
    if list == DiagnosticList::Empty {
        out.push_str(PASSED_SUITE);
    }
    if !notices.is_empty() {
        write_omissions(notices, root, &mut out);
    }
    out + "</testsuites>\n"
}

/// Appends the suite for what was not checked. An omission that makes the run fail is a failed test.
fn write_omissions(notices: &[OmissionNotice<'_>], root: &Root, out: &mut String) {
    let tests = notices.len();
    let failures = notices.iter().filter(|notice| notice.level == Level::Deny).count();
    let skipped = tests - failures;
    let _ = writeln!(
        out,
        r#"  <testsuite name="not checked" tests="{tests}" failures="{failures}" errors="0" skipped="{skipped}">"#
    );

    let mut names = TestNames::default();
    for OmissionNotice { path, omission, level } in notices {
        let path = escaped(&root.directory_or_file(path));
        let name = names.unique(format!("not checked: {} ({path})", omission.kind.name()));
        let element = if *level == Level::Deny { r#"failure type="error""# } else { "skipped" };
        let message = escaped(&describe_omission(omission));
        let _ = writeln!(
            out,
            r#"    <testcase name="{name}" classname="{path}">
      <{element} message="{message}"/>
    </testcase>"#
        );
    }
    out.push_str("  </testsuite>\n");
}

/// The number of tests with each name in a suite. GitLab only shows the first of several tests with one name.
#[derive(Default)]
struct TestNames(HashMap<String, usize>);

impl TestNames {
    /// Returns `name`, with a number such as `#2` if it was used before.
    fn unique(&mut self, name: String) -> String {
        let count = self.0.entry(name.clone()).or_default();
        *count += 1;
        if *count == 1 { name } else { format!("{name} #{count}") }
    }
}
