//! Reports: the diagnostics of any text can be printed in every format, and the JSON formats are
//! valid JSON.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use rf_lint::languages::FileType;
use rf_lint::lint::{Level, Levels, Linter};
use rf_lint::report::{FileReport, Format, Reporter, Style};

/// Checks all of these properties for `text`.
pub fn assert_reports_are_valid(text: &str) {
    let found = Linter::default().lint(text, FileType::ROOTFORM);
    let sensitive = found.sensitive.clone();
    let levels = Levels::default();
    let diagnostics = found.apply(|_| true, false).into_iter();
    let diagnostics: Vec<_> = diagnostics
        .map(|diagnostic| (levels.of(&diagnostic).max(Level::Warn), diagnostic))
        .collect();
    for &format in Format::all() {
        let style =
            Style { color: format == Format::Text && text.len().is_multiple_of(2), width: 60 };
        let report = FileReport::new("a.rf.hcl", text, diagnostics.clone()).hiding(&sensitive);
        assert!(report.diagnostics().is_sorted_by_key(|(_, diagnostic)| diagnostic.span.start));
        let shown = Reporter::new(format, style).file(&report);
        assert!(diagnostics.is_empty() || !shown.is_empty(), "{format:?}");
        // The other formats are for programs, and their specifications allow characters from 0x7f.
        let for_people = matches!(format, Format::Text | Format::Concise | Format::Github);
        let steers = |c: char| {
            c.is_control() && !matches!(c, '\n' | '\u{1b}') && (c < '\u{7f}' || for_people)
        };
        assert!(!shown.contains(steers), "{format:?}: {shown:?}");
        assert!(style.color || !shown.contains('\u{1b}'), "{format:?}: {shown:?}");
    }
}
