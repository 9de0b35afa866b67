//! A file with its diagnostics, which is the input of all formats.

use super::Counts;
use crate::diagnostic::{Diagnostic, Level};
use crate::messages::no_matching_variant;
use crate::span::{Span, merged};
use std::cmp::Reverse;

/// A file with the diagnostics that are reported for it.
#[derive(Clone, Debug)]
pub(crate) struct ReportedFile<'a> {
    /// The path of the file, as it is shown.
    pub(crate) path: &'a str,
    /// The text that the spans refer to.
    pub(crate) text: &'a str,
    /// The diagnostics with their levels, in order. None has [`Level::Allow`].
    pub(super) diagnostics: Vec<(Level, Diagnostic)>,
    /// The spans of sensitive values, in order.
    pub(super) hidden: Vec<Span>,
    /// Whether the file was checked. If not, there is no text to show.
    pub(super) is_checked: bool,
}

impl<'a> ReportedFile<'a> {
    /// Creates a report of `diagnostics`, in any order. Diagnostics at [`Level::Allow`] are removed.
    pub(crate) fn new(
        path: &'a str,
        text: &'a str,
        mut diagnostics: Vec<(Level, Diagnostic)>,
    ) -> Self {
        diagnostics.retain(|(level, _)| *level != Level::Allow);
        diagnostics.sort_by(|(_, a), (_, b)| sort_key(a).cmp(&sort_key(b)));

        Self { path, text, diagnostics, hidden: Vec::new(), is_checked: true }
    }

    /// Sets the spans of sensitive values, which must be in order.
    #[must_use]
    pub(crate) fn hiding(self, hidden: &'a [Span]) -> Self {
        Self { hidden: merged(hidden.to_vec()), ..self }
    }

    /// Returns a report about the same file with other `diagnostics`, which must be in order.
    pub(super) fn with_diagnostics(&self, diagnostics: Vec<(Level, Diagnostic)>) -> Self {
        Self { diagnostics, hidden: self.hidden.clone(), ..*self }
    }

    /// Returns the diagnostics with their levels, in order.
    pub(crate) fn diagnostics(&self) -> &[(Level, Diagnostic)] {
        &self.diagnostics
    }

    /// Removes the diagnostics for which `is_kept` returns `false`.
    pub(crate) fn retain(&mut self, mut is_kept: impl FnMut(Level, &Diagnostic) -> bool) {
        self.diagnostics.retain(|(level, diagnostic)| is_kept(*level, diagnostic));
    }

    /// Counts the diagnostics.
    pub(crate) fn counts(&self) -> Counts {
        let mut counts = Counts::default();
        for (level, diagnostic) in &self.diagnostics {
            counts += Counts::for_diagnostic(*level, diagnostic);
        }
        counts
    }
}

/// Orders diagnostics by their start, with the longest span first. The lint and the message make the order the same
/// in every run.
fn sort_key(diagnostic: &Diagnostic) -> impl Ord {
    let Diagnostic { span, lint, message, .. } = diagnostic;

    // The other diagnostics at its position explain why no variant matches, so this lint comes before them.
    let may_be_explanation = *lint != no_matching_variant::NAME;
    (span.start, may_be_explanation, Reverse(span.end), lint, message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::{Edit, Fix};

    #[test]
    fn diagnostics_are_sorted_and_allowed_ones_dropped() {
        let diagnostic = |lint, start, end| Diagnostic::new(lint, Span::new(start, end), "x");
        let fix = Fix::safe("y", [Edit::delete(Span::new(0, 1))]);
        let diagnostics = vec![
            (Level::Warn, diagnostic("c", 2, 3)),
            (Level::Allow, diagnostic("d", 0, 1).fix(fix.clone())),
            (Level::Deny, diagnostic("b", 0, 1).fix(fix)),
            (Level::Deny, diagnostic("a", 0, 1)),
            (Level::Warn, diagnostic("e", 0, 4)),
        ];

        let report = ReportedFile::new("a.hcl", "abcd", diagnostics);
        let names: Vec<_> =
            report.diagnostics().iter().map(|(_, diagnostic)| diagnostic.lint).collect();
        assert_eq!(names, ["e", "a", "b", "c"]);
        let counts = report.counts();
        assert_eq!((counts.errors, counts.warnings, counts.fixable), (2, 2, 1));
    }
}
