//! JUnit XML, which CI services display as test results. Each file with diagnostics is a test
//! suite, with a failed test for each diagnostic. A run without diagnostics is reported as one
//! passed test, because some services reject reports without tests.

use super::{FileReport, Root, logs};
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

/// Escapes `text` for the value of an attribute. Characters that XML 1.0 does not allow are
/// replaced by U+FFFD.
fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&apos;"),
            '\n' => out.push_str("&#10;"),
            '\r' => out.push_str("&#13;"),
            '\t' => out.push_str("&#9;"),
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            '\u{7f}'..='\u{9f}' => {
                let _ = write!(out, "&#{};", c as u32);
            }
            _ => out.push(c),
        }
    }
    // These would start commands in the log of a CI service.
    out.replace(logs::INLINE_COMMAND, "##&#91;").replace("::", ":&#58;")
}

#[cfg(test)]
mod tests {
    use super::escaped;

    #[test]
    fn characters_invalid_in_xml_are_replaced() {
        assert_eq!(
            escaped("a < b && \"c\" > 'd'"),
            "a &lt; b &amp;&amp; &quot;c&quot; &gt; &apos;d&apos;"
        );
        assert_eq!(escaped("]]>\r\n\t"), "]]&gt;&#13;&#10;&#9;");
        assert_eq!(escaped("\0\u{1b}[31m\u{ffff}é🦀"), "\u{fffd}\u{fffd}[31m\u{fffd}é🦀");
    }
}
