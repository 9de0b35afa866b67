//! The order of diagnostics. In the text format, what matters most comes last, next to the summary.

use super::{ReportedFile, unformatted};
use crate::diagnostic::{Diagnostic, Level, Severity};
use crate::lint;
use std::mem;

/// Sorts diagnostics for a log. Its reader wants to know why the run has failed, so all errors come last.
pub(crate) fn for_log(reports: Vec<ReportedFile<'_>>) -> Vec<ReportedFile<'_>> {
    sort_diagnostics(reports, |level, diagnostic| (level, Importance::of(diagnostic).is_mistake()))
}

/// Sorts diagnostics for a terminal, which only shows the end. Mistakes come last, even if they are only warnings.
pub(crate) fn for_terminal(reports: Vec<ReportedFile<'_>>) -> Vec<ReportedFile<'_>> {
    sort_diagnostics(reports, |level, diagnostic| {
        let importance = if is_advice(level, diagnostic) {
            Importance::Advice
        } else {
            Importance::of(diagnostic)
        };
        (importance.is_mistake(), level, importance)
    })
}

/// Sorts diagnostics for GitHub, which only keeps the first ten annotations of each level. Mistakes come first.
pub(crate) fn for_annotations(reports: Vec<ReportedFile<'_>>) -> Vec<ReportedFile<'_>> {
    sort_diagnostics(reports, |level, diagnostic| {
        (is_advice(level, diagnostic), !Importance::of(diagnostic).is_mistake())
    })
}

/// Checks whether a diagnostic is a warning about code that probably does what its author meant.
pub(crate) fn is_advice(level: Level, diagnostic: &Diagnostic) -> bool {
    level == Level::Warn && lint::is_advice(diagnostic)
}

/// Splits the report of each file by the ranks of its diagnostics, and sorts the parts. The order within a rank stays.
fn sort_diagnostics<Rank: Ord + Copy>(
    reports: Vec<ReportedFile<'_>>,
    rank_of: fn(Level, &Diagnostic) -> Rank,
) -> Vec<ReportedFile<'_>> {
    let mut parts = Vec::with_capacity(reports.len());
    for mut report in reports {
        let mut remaining = mem::take(&mut report.diagnostics);
        while let Some((level, first)) = remaining.first() {
            let rank = rank_of(*level, first);
            let diagnostics = remaining
                .extract_if(.., |(level, diagnostic)| rank_of(*level, diagnostic) == rank)
                .collect();
            parts.push((rank, report.with_diagnostics(diagnostics)));
        }
    }

    parts.sort_by_key(|(rank, _)| *rank);
    parts.into_iter().map(|(_, part)| part).collect()
}

/// How much a diagnostic matters, whatever its level is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Advice,
    Unformatted,
    Caution,
    /// Valid code that is probably wrong.
    Suspicious,
    /// Code that fails with some inputs.
    SometimesInvalid,
    Invalid,
}

impl Importance {
    fn of(diagnostic: &Diagnostic) -> Self {
        if diagnostic.lint == unformatted::NAME {
            return Self::Unformatted;
        }

        // Custom lints and files that cannot be checked have no declaration.
        let Some(lint) = diagnostic.declaration() else { return Self::Suspicious };

        match lint.severity {
            Severity::Advice => Self::Advice,
            Severity::Caution => Self::Caution,
            Severity::LikelyMistake => Self::Suspicious,
            Severity::Error if diagnostic.severity < Severity::Error => Self::SometimesInvalid,
            Severity::Error => Self::Invalid,
        }
    }

    fn is_mistake(self) -> bool {
        self >= Self::Suspicious
    }
}
