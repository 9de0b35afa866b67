//! Prints the results of a check, for users of the library. The command line streams its report instead.

use super::Project;
use crate::diagnostic::Level;
use crate::report::unchecked::UncheckedFile;
use crate::report::{Counts, Format, ReportedFile, Reporter, Style, UncheckedParts};
use crate::text::PathText;

impl Project {
    /// Returns the results of the last check in a format of `rf lint`, sorted by file and without colors or a summary.
    ///
    /// Secrets are hidden. The files that couldn't be read are included as errors, and [`Format::Json`] also lists what
    /// wasn't checked.
    pub fn report(&self, format: Format) -> String {
        let mut reporter = Reporter::new(format, Style::default());
        let mut text = reporter.begin_with(&self.custom_lints()).into_owned();
        let mut counts = Counts::default();
        let mut add = |report: &ReportedFile<'_>| {
            counts += report.counts();
            text += &reporter.file(report);
        };

        for problem in self.problems() {
            add(&UncheckedFile::failed(
                &problem.path,
                Level::Deny,
                problem.to_string(),
                problem.code(),
            )
            .report());
        }
        for file in self.reported() {
            let path = file.path.with_slashes();
            add(&ReportedFile::new(&path, file.text, file.diagnostics).hiding(file.sensitive));
        }

        let not_checked =
            UncheckedParts { omissions: &self.omissions(), ..UncheckedParts::default() };
        text + &reporter.end_with(&counts, not_checked)
    }
}
