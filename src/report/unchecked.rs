//! Files that were not checked. Each is reported like a diagnostic at its start, so that it does not
//! look clean. Unlike `skipped-file`, `unchecked-file` is not a lint, and its level cannot be set.

use super::ReportedFile;
use crate::diagnostic::omission::SkipCause;
use crate::diagnostic::{Diagnostic, Level};
use crate::messages::skipped_file;
use crate::span::Span;
use crate::text::PathText;
use std::path::Path;

/// Name for a file or directory that could not be checked.
pub(super) const NAME: &str = "unchecked-file";

/// The page that `rf explain` shows for [`NAME`].
pub(super) const PAGE: &str = include_str!("unchecked.md");

/// A file or directory that was not checked, with the cause.
pub(crate) struct UncheckedFile {
    path: String,
    level: Level,
    diagnostic: Diagnostic,
}

impl UncheckedFile {
    /// Creates the entry for a path that could not be checked.
    pub(crate) fn failed(
        path: &Path,
        level: Level,
        cause: String,
        code: Option<&'static str>,
    ) -> Self {
        let diagnostic = Diagnostic { code, ..Diagnostic::new(NAME, Span::default(), cause) };
        Self { path: path.with_slashes(), level, diagnostic }
    }

    /// Creates the entry for a file in another format.
    pub(crate) fn skipped(path: &Path, level: Level, cause: SkipCause) -> Self {
        Self { path: path.with_slashes(), level, diagnostic: skipped_file::skipped(cause) }
    }

    /// Returns a report with the cause as its only diagnostic.
    pub(crate) fn report(&self) -> ReportedFile<'_> {
        let diagnostics = vec![(self.level, self.diagnostic.clone())];
        let mut report = ReportedFile::new(&self.path, "", diagnostics);
        report.is_checked = false;
        report
    }
}
