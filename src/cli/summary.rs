//! The last lines of `rf lint` and `rf check`.

use super::output::Output;
use crate::diagnostic::omission::{Omission, OmissionKind, Totals};
use crate::report::{Counts, omissions};
use crate::text::{counted, on_one_line};
use std::path::PathBuf;

/// Number of warnings from which on a run says how to cope with them.
const MANY_WARNINGS: usize = 50;

/// What a run has found and done.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(super) struct Summary {
    pub(super) counts: Counts,
    /// The entries for files that were not checked, which `--max-warnings` does not count.
    pub(super) unchecked: Counts,
    pub(super) omissions: Vec<(PathBuf, Omission)>,
    /// On a terminal, the numbers with which the omissions are compared.
    pub(super) totals: Option<Totals>,
    /// The number of diagnostics that were left out on a terminal.
    pub(super) not_shown: usize,
    /// The number of files whose warnings `--affected` has left out.
    pub(super) with_unrelated_warnings: usize,
    pub(super) fixed: usize,
    /// The number of files that were formatted after the fixes.
    pub(super) formatted: usize,
    /// Whether the changes were only shown.
    pub(super) is_dry_run: bool,
    /// The number of diagnostics with an entry in the baseline.
    pub(super) hidden_by_baseline: usize,
    /// The number of entries of the baseline whose diagnostic no longer exists.
    pub(super) fixed_in_baseline: usize,
    /// The number of checked files.
    pub(super) checked: usize,
    /// Whether there were files and all of them could be read.
    pub(super) all_read: bool,
    /// Whether a person reads the diagnostics.
    pub(super) has_hints: bool,
    /// Whether the line with the counts is left out. What was not checked is still named.
    pub(super) is_quiet: bool,
}

impl Summary {
    pub(super) fn print(&self, output: &mut Output) {
        if self.not_shown > 0 {
            output.note(&format!(
                "{} not shown; --show-all shows all",
                counted(self.not_shown, "more report")
            ));
        }
        if self.with_unrelated_warnings > 0 {
            output.note(&format!(
                "warnings in {} are not shown, since nothing ties them to this change; `rf lint` shows all",
                counted(self.with_unrelated_warnings, "other file")
            ));
        }
        if self.has_hints && self.counts.warnings >= MANY_WARNINGS {
            output.note("--statistics counts the warnings by lint; --write-baseline hides all that exist today");
            if self.unchecked.errors > 0 {
                let files = counted(self.unchecked.errors, "file");
                output.error(&format!("{files} could not be checked, as the first lines say"));
            }
        }

        for setting in self.unused_settings() {
            output.warning(&on_one_line(setting.reason.to_string()));
        }

        let not_checked = match self.totals {
            Some(totals) => omissions::detailed_summary(&self.omissions, totals),
            None => omissions::summary(&self.omissions),
        };
        let last_line = self.last_line().filter(|_| !self.is_quiet);
        for line in not_checked.into_iter().chain(last_line) {
            output.print_error(&format!("{line}\n"));
        }
    }

    fn unused_settings(&self) -> impl Iterator<Item = &Omission> {
        let all = self.omissions.iter().map(|(_, omission)| omission);
        all.filter(|omission| omission.kind == OmissionKind::Setting)
    }

    /// Returns `None` if no file was checked completely.
    fn last_line(&self) -> Option<String> {
        let tense = if self.is_dry_run { "would be " } else { "" };
        let mut parts = Vec::new();
        if self.fixed > 0 {
            parts.push(format!("{} {tense}fixed", self.fixed));
        }
        if self.formatted > 0 {
            parts.push(format!("{} {tense}formatted", counted(self.formatted, "file")));
        }
        let warnings = self.counts.warnings + self.unused_settings().count();
        let counts = Counts { warnings, ..self.counts };
        if counts != Counts::default() || (parts.is_empty() && self.all_read) {
            parts.push(counts.to_string());
        }

        let baseline = match (self.hidden_by_baseline, self.fixed_in_baseline) {
            (0, 0) => String::new(),
            (hidden, 0) => format!("; baseline: {hidden} hidden"),
            (hidden, fixed) => {
                format!(
                    "; baseline: {hidden} hidden, {fixed} fixed (update it with --write-baseline)"
                )
            }
        };
        let files = counted(self.checked, "file");
        (!parts.is_empty()).then(|| format!("checked {files}: {}{baseline}", parts.join(", ")))
    }
}
