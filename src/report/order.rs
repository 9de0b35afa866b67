//! The order of the text format. What matters most comes last, since that is what a terminal shows.

use super::{FileReport, unformatted};
use crate::diagnostic::Diagnostic;
use crate::lint::{Declaration, Group, Level};
use crate::sort;
use std::mem;

/// A part of the output. They are printed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Section {
    Advice,
    ProbableMistakes,
    /// Advice whose level is `deny`, and files that are not formatted.
    DeniedAdvice,
    Errors,
}

impl Section {
    fn of(level: Level, diagnostic: &Diagnostic) -> Self {
        let is_about_mistakes = |lint: &Declaration| {
            (lint.finds_errors() || lint.group == Group::Suspicious)
                && !lint.name.starts_with("unused-")
        };
        let is_mistake = Declaration::named(diagnostic.lint)
            .map_or(diagnostic.lint != unformatted::NAME, is_about_mistakes);
        match (level == Level::Deny, is_mistake) {
            (false, false) => Self::Advice,
            (false, true) => Self::ProbableMistakes,
            (true, false) => Self::DeniedAdvice,
            (true, true) => Self::Errors,
        }
    }
}

/// Splits the reports of files by section, and sorts the parts. The order within a section stays.
pub(crate) fn by_importance(reports: Vec<FileReport<'_>>) -> Vec<FileReport<'_>> {
    let mut parts = Vec::with_capacity(reports.len());
    for mut report in reports {
        let mut left = mem::take(&mut report.diagnostics);
        while let Some(section) = left.first().map(|(level, found)| Section::of(*level, found)) {
            let diagnostics = left
                .extract_if(.., |(level, found)| Section::of(*level, found) == section)
                .collect();
            parts.push((section, FileReport { diagnostics, ..report.clone() }));
        }
    }

    sort::by_key(&mut parts, |(section, _)| *section);
    parts.into_iter().map(|(_, part)| part).collect()
}
