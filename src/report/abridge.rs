//! Shortens the output on a terminal, so that the probable mistakes of a first run fit on few screens.
//!
//! A *repeat* is a diagnostic with the same lint and message as an earlier diagnostic. The user has *asked for* a
//! lint by using `--select`, or by raising it to `deny`.

use super::order::Importance;
use super::{FileReport, Reporter, unformatted};
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::{Level, LintDeclaration};
use crate::text::counted;
use foldhash::HashMap;

/// Number of lines that a usual screen has for diagnostics, besides the summary and the prompt.
const SCREEN_LINES: usize = 30;

/// Maximum number of diagnostics of a run that shows each of its mistakes.
const FEW_DIAGNOSTICS: usize = 20;

/// Maximum number of related places of a diagnostic that are shown. More would push its message off the screen.
const MAX_RELATED: usize = 2;

/// Maximum number of different warnings of one lint that are shown.
const MAX_WARNINGS: usize = 10;

/// Maximum number of paths in a list on a terminal.
pub(crate) const MAX_LISTED_PATHS: usize = 10;

/// The diagnostics that [`abridge`] has removed.
#[derive(Default)]
pub(crate) struct RemovedDiagnostics<'a> {
    /// The diagnostics of lints that only give advice.
    pub(crate) advice: Vec<FileReport<'a>>,
    /// The paths of the files that are not formatted. They make the run fail, and so have to be named.
    pub(crate) unformatted: Vec<&'a str>,
    /// The number of removed diagnostics, except the diagnostics about formatting.
    pub(crate) count: usize,
}

/// Shortens the `reports`, unless they fit on a screen. The lints that the user has asked for keep their advice,
/// their repeats and their related places.
pub(crate) fn abridge<'a>(
    reports: &mut [FileReport<'a>],
    reporter: &Reporter,
    is_asked_for: &dyn Fn(&str) -> bool,
) -> RemovedDiagnostics<'a> {
    let count_before = count_diagnostics(reports);
    let has_many = count_before > FEW_DIAGNOSTICS;
    if !has_many && count_lines(reports, reporter.clone()) <= SCREEN_LINES {
        return RemovedDiagnostics::default();
    }

    let unformatted = take_unformatted(reports);
    let advice = take_advice(reports, is_asked_for);
    if has_many {
        merge_repeats(reports, is_asked_for);
        limit_warnings(reports);
    }
    limit_related_places(reports, is_asked_for);

    let count = count_before - count_diagnostics(reports) - unformatted.len();
    RemovedDiagnostics { advice, unformatted, count }
}

fn count_diagnostics(reports: &[FileReport<'_>]) -> usize {
    reports.iter().map(|report| report.diagnostics.len()).sum()
}

fn count_lines(reports: &[FileReport<'_>], mut reporter: Reporter) -> usize {
    reports.iter().map(|report| reporter.file(report).lines().count()).sum()
}

/// Removes the diagnostics that formatting fixes, and returns the path for each of them.
fn take_unformatted<'a>(reports: &mut [FileReport<'a>]) -> Vec<&'a str> {
    let mut paths = Vec::new();
    for report in reports {
        let removed = report
            .diagnostics
            .extract_if(.., |(_, diagnostic)| diagnostic.is_fixed_by_formatting());
        paths.extend(removed.map(|_| report.path));
    }
    paths
}

/// Moves the advice of each report into a report of its own.
fn take_advice<'a>(
    reports: &mut [FileReport<'a>],
    is_asked_for: &dyn Fn(&str) -> bool,
) -> Vec<FileReport<'a>> {
    let is_removed = |(level, diagnostic): &mut (Level, FullDiagnostic)| {
        may_leave_out(*level, diagnostic.lint, is_asked_for)
            && Importance::of(diagnostic) == Importance::Advice
    };

    let mut advice = Vec::new();
    for report in reports {
        let diagnostics = report.diagnostics.extract_if(.., is_removed).collect();
        advice.push(report.with_diagnostics(diagnostics));
    }
    advice
}

/// Checks whether a diagnostic may be left out as advice or as a repeat. A user who raises a lint to `deny` has
/// asked for it too.
fn may_leave_out(level: Level, name: &str, is_asked_for: &dyn Fn(&str) -> bool) -> bool {
    let is_raised = level == Level::Deny
        && LintDeclaration::named(name)
            .is_some_and(|lint| lint.group.default_level() != Level::Deny);
    let must_be_shown = is_raised || name == unformatted::NAME || is_asked_for(name);
    !must_be_shown
}

/// The parts in which a diagnostic has to agree with an earlier diagnostic to be a repeat.
#[derive(PartialEq, Eq, Hash)]
struct RepeatKey {
    is_error: bool,
    lint: &'static str,
    message: String,
}

impl RepeatKey {
    fn new(level: Level, diagnostic: &FullDiagnostic) -> Self {
        Self {
            is_error: level == Level::Deny,
            lint: diagnostic.lint,
            message: diagnostic.message.clone(),
        }
    }
}

/// Keeps the first diagnostic with each message, and adds the number of its repeats to the message.
fn merge_repeats(reports: &mut [FileReport<'_>], is_asked_for: &dyn Fn(&str) -> bool) {
    let mut counts: HashMap<RepeatKey, usize> = HashMap::default();
    for (level, diagnostic) in reports.iter().flat_map(|report| &report.diagnostics) {
        *counts.entry(RepeatKey::new(*level, diagnostic)).or_default() += 1;
    }

    for report in reports {
        report.diagnostics.retain_mut(|(level, diagnostic)| {
            if !may_leave_out(*level, diagnostic.lint, is_asked_for) {
                return true;
            }

            // The first diagnostic takes the count, so its repeats find none.
            let Some(count) = counts.remove(&RepeatKey::new(*level, diagnostic)) else {
                return false;
            };
            if count > 1 {
                let repeats = counted(count - 1, "more place");
                diagnostic.text_mut().message =
                    format!("{} (and in {repeats})", diagnostic.message);
            }
            true
        });
    }
}

/// Keeps all errors, and the first [`MAX_WARNINGS`] warnings of each lint.
fn limit_warnings(reports: &mut [FileReport<'_>]) {
    let mut counts: HashMap<&str, usize> = HashMap::default();
    for report in reports {
        report.diagnostics.retain(|(level, diagnostic)| {
            if *level == Level::Deny {
                return true;
            }

            let count = counts.entry(diagnostic.lint).or_default();
            *count += 1;
            *count <= MAX_WARNINGS
        });
    }
}

/// Keeps the first [`MAX_RELATED`] related places of each diagnostic, and adds the number of the others as a note.
fn limit_related_places(reports: &mut [FileReport<'_>], is_asked_for: &dyn Fn(&str) -> bool) {
    for (_, diagnostic) in reports.iter_mut().flat_map(|report| &mut report.diagnostics) {
        if diagnostic.related.len() <= MAX_RELATED || is_asked_for(diagnostic.lint) {
            continue;
        }

        let text = diagnostic.text_mut();
        let others = counted(text.related.len() - MAX_RELATED, "more related place");
        text.related.truncate(MAX_RELATED);
        text.message = format!("{}\nnote: --show-all shows {others}", text.message);
    }
}
