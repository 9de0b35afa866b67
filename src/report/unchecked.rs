//! Files that were not checked. Each is reported like a diagnostic at its start, so that it does not
//! look clean. These are not lints: they have no level that can be set.

use super::FileReport;
use crate::diagnostic::Diagnostic;
use crate::lint::{Group, Level};
use crate::span::Span;
use std::path::Path;

/// Name for a file or directory that could not be checked.
const FAILED: &str = "unchecked-file";

/// Name for a file that is in another format.
pub(super) const SKIPPED: &str = "skipped-file";

/// Returns the name of the group for one of these names.
pub(super) fn group(name: &str) -> Option<&'static str> {
    match name {
        FAILED => Some(Group::Correctness.name()),
        SKIPPED => Some(Group::Suspicious.name()),
        _ => None,
    }
}

/// Returns the documentation for one of these names.
pub(crate) fn page(name: &str) -> Option<&'static str> {
    group(name).map(|_| include_str!("unchecked.md"))
}

/// A file or directory that was not checked, with the cause.
pub(crate) struct Unchecked {
    path: String,
    level: Level,
    diagnostic: Diagnostic,
}

impl Unchecked {
    /// Creates the entry for a path that could not be checked.
    pub(crate) fn failed(
        path: &Path,
        level: Level,
        cause: String,
        code: Option<&'static str>,
    ) -> Self {
        let diagnostic = Diagnostic { code, ..Diagnostic::new(FAILED, Span::default(), cause) };
        Self { path: path.display().to_string(), level, diagnostic }
    }

    /// Creates the entry for a file in another format.
    pub(crate) fn skipped(path: &Path, cause: String) -> Self {
        let diagnostic = Diagnostic::new(SKIPPED, Span::default(), cause);
        Self { path: path.display().to_string(), level: Level::Warn, diagnostic }
    }

    pub(crate) fn report(&self) -> FileReport<'_> {
        let diagnostics = vec![(self.level, self.diagnostic.clone())];
        FileReport { is_checked: false, ..FileReport::new(&self.path, "", diagnostics) }
    }
}
