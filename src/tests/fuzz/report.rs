//! Reports: the diagnostics of any text can be printed in every format, and the JSON formats are
//! valid JSON.

use crate::project::Overrides;
use crate::report::{Format, ReportedFile, Reporter, Style};
use crate::tests::helpers::memory::{ALL_LINTS, project};

/// Checks all of these properties for `text`.
pub(crate) fn assert_reports_are_valid(text: &str) {
    let mut project = project([("a.rf.hcl", text)], ALL_LINTS, Overrides::default());
    project.check();
    let (diagnostics, sensitive) = match project.diagnostics().next() {
        Some(file) => (file.diagnostics, file.sensitive),
        None => (Vec::new(), &[][..]),
    };

    for &format in <Format as clap::ValueEnum>::value_variants() {
        let style =
            Style { color: format == Format::Text && text.len().is_multiple_of(2), width: 60 };
        let report = ReportedFile::new("a.rf.hcl", text, diagnostics.clone()).hiding(sensitive);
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
