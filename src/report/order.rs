//! The order of the text format. What matters most comes last, since that is what a terminal shows.

use super::{FileReport, unformatted};
use crate::diagnostic::Diagnostic;
use crate::lint::{Group, Level, LintDeclaration, LintTopic};
use crate::sort;
use std::mem;

/// Splits the reports of files by section, and sorts the parts. The order within a section stays.
pub(crate) fn by_importance(reports: Vec<FileReport<'_>>) -> Vec<FileReport<'_>> {
    let mut parts = Vec::with_capacity(reports.len());
    for mut report in reports {
        let mut remaining = mem::take(&mut report.diagnostics);
        while let Some((level, first)) = remaining.first() {
            let section = OutputSection::new(*level, first);
            let diagnostics = remaining
                .extract_if(.., |(level, diagnostic)| {
                    OutputSection::new(*level, diagnostic) == section
                })
                .collect();
            parts.push((section, report.with_diagnostics(diagnostics)));
        }
    }

    sort::by_key(&mut parts, |(section, _)| *section);
    parts.into_iter().map(|(_, part)| part).collect()
}

/// A part of the output. The sections are printed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OutputSection {
    /// Warnings about code that works.
    Advice,
    /// Warnings about code that is probably wrong.
    ProbableMistakes,
    /// Advice whose level is `deny`, and files that are not formatted.
    DeniedAdvice,
    Errors,
}

impl OutputSection {
    fn new(level: Level, diagnostic: &Diagnostic) -> Self {
        let is_mistake = is_about_mistakes(diagnostic.lint);
        match level {
            Level::Deny if is_mistake => Self::Errors,
            Level::Deny => Self::DeniedAdvice,
            Level::Warn | Level::Allow if is_mistake => Self::ProbableMistakes,
            Level::Warn | Level::Allow => Self::Advice,
        }
    }
}

/// Checks whether the diagnostics with this `name` point to wrong code, and are not only advice.
fn is_about_mistakes(name: &str) -> bool {
    let Some(lint) = LintDeclaration::named(name) else {
        // Custom lints and files that cannot be checked count as mistakes.
        return name != unformatted::NAME;
    };
    if lint.topic == Some(LintTopic::UnusedCode) {
        return false;
    }
    lint.finds_errors() || lint.group == Group::Suspicious
}
