//! Shortens the output on a terminal, so that the probable mistakes of a first run fit on few screens.

use super::{FileReport, unformatted};
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::{Declaration, Group, Level};
use crate::lints::{unpinned_module, unused_definition};
use crate::text::counted;
use foldhash::HashMap;

/// Maximum number of diagnostics of a run that is shown whole.
const FEW_DIAGNOSTICS: usize = 20;

/// Maximum number of different warnings of one lint that are shown.
const MAX_WARNINGS: usize = 10;

/// What [`abridge`] has removed.
#[derive(Default)]
pub(crate) struct Removed<'a> {
    /// The diagnostics of lints that only give advice.
    pub(crate) advice: Vec<FileReport<'a>>,
    /// The files that are not formatted. They make the run fail, and so have to be named.
    pub(crate) unformatted: Vec<&'a str>,
    /// The number of removed diagnostics, without those of these files.
    pub(crate) count: usize,
}

/// Removes advice, repeated messages, and the warnings of a lint beyond a limit. The lints that the user has
/// asked for keep their advice and their repeats.
pub(crate) fn abridge<'a>(
    reports: &mut [FileReport<'a>],
    is_asked_for: &dyn Fn(&str) -> bool,
) -> Removed<'a> {
    let total = |reports: &[FileReport<'_>]| {
        reports.iter().map(|report| report.diagnostics.len()).sum::<usize>()
    };
    let before = total(reports);
    if before <= FEW_DIAGNOSTICS {
        return Removed::default();
    }

    let may_fold = |level: Level, found: &FullDiagnostic| {
        let is_raised = level == Level::Deny
            && Declaration::named(found.lint)
                .is_some_and(|lint| lint.group.default_level() != level);
        !is_raised && found.lint != unformatted::NAME && !is_asked_for(found.lint)
    };

    let mut advice = Vec::new();
    let mut unformatted = Vec::new();
    for report in reports.iter_mut() {
        let about_format =
            report.diagnostics.extract_if(.., |(_, found)| found.is_fixed_by_formatting());
        unformatted.extend(about_format.map(|_| report.path));

        let is_folded = |(level, found): &mut (Level, FullDiagnostic)| {
            may_fold(*level, found) && is_advice(*level, found.lint)
        };
        let diagnostics = report.diagnostics.extract_if(.., is_folded).collect();
        advice.push(FileReport { diagnostics, ..report.clone() });
    }

    merge_repeats(reports, &may_fold);
    limit_warnings(reports);
    Removed { advice, count: before - total(reports) - unformatted.len(), unformatted }
}

fn is_advice(level: Level, name: &str) -> bool {
    let Some(lint) = Declaration::named(name) else { return false };
    let is_housekeeping = [unused_definition::NAME, unpinned_module::NAME].contains(&name)
        || name.starts_with("legacy-");
    level == Level::Warn
        && (is_housekeeping || matches!(lint.group, Group::Style | Group::Pedantic))
}

/// Keeps the first diagnostic with each message, and adds the number of the others to it.
fn merge_repeats(
    reports: &mut [FileReport<'_>],
    may_fold: &dyn Fn(Level, &FullDiagnostic) -> bool,
) {
    let key = |level: Level, found: &FullDiagnostic| {
        (level == Level::Deny, found.lint, found.message.clone())
    };

    let mut counts: HashMap<_, usize> = HashMap::default();
    for (level, found) in reports.iter().flat_map(|report| &report.diagnostics) {
        *counts.entry(key(*level, found)).or_default() += 1;
    }

    for report in reports {
        report.diagnostics.retain_mut(|(level, found)| {
            if !may_fold(*level, found) {
                return true;
            }

            let Some(count) = counts.remove(&key(*level, found)) else { return false };
            if count > 1 {
                found.text_mut().message =
                    format!("{} (and in {})", found.message, counted(count - 1, "more place"));
            }
            true
        });
    }
}

fn limit_warnings(reports: &mut [FileReport<'_>]) {
    let mut counts: HashMap<&str, usize> = HashMap::default();
    for report in reports {
        report.diagnostics.retain(|(level, found)| {
            let count = counts.entry(found.lint).or_default();
            *count += usize::from(*level != Level::Deny);
            *level == Level::Deny || *count <= MAX_WARNINGS
        });
    }
}
