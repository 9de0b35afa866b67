//! The last lines of `rf lint` and `rf check`.

use super::output::CommandOutput;
use crate::diagnostic::omission::{Omission, OmissionKind, Totals};
use crate::report::{Counts, omissions};
use crate::text::{counted, on_one_line};
use std::path::PathBuf;

/// Number of warnings from which on a run says how to cope with them.
const MANY_WARNINGS: usize = 50;

/// What a run has found and done.
#[derive(Default)]
pub(super) struct RunSummary {
    pub(super) style: SummaryStyle,
    /// The numbers of the diagnostics in the checked files.
    pub(super) counts: Counts,
    /// The entries for files that were not checked, which `--max-warnings` does not count.
    pub(super) unchecked: Counts,
    pub(super) omissions: Vec<(PathBuf, Omission)>,
    /// On a terminal, the numbers with which the omissions are compared.
    pub(super) totals: Option<Totals>,
    /// The number of diagnostics that were left out on a terminal.
    pub(super) not_shown: usize,
    /// The number of files whose warnings `--affected` has left out.
    pub(super) files_with_unrelated_warnings: usize,
    pub(super) applied_fixes: usize,
    /// The number of files that were formatted after the fixes.
    pub(super) formatted_files: usize,
    /// The number of diagnostics with an entry in the baseline.
    pub(super) hidden_by_baseline: usize,
    /// The number of entries of the baseline whose diagnostic no longer exists.
    pub(super) fixed_in_baseline: usize,
    pub(super) checked_files: usize,
    /// Whether there were files and all of them could be read.
    pub(super) has_read_all_files: bool,
}

/// How the summary is worded, and which parts it has.
#[derive(Default)]
pub(super) struct SummaryStyle {
    /// Whether the changes were only shown.
    pub(super) is_dry_run: bool,
    /// Whether a person reads the diagnostics, and gets hints if there are many.
    pub(super) has_hints: bool,
    /// Whether the line with the counts is left out. What was not checked is still named.
    pub(super) is_quiet: bool,
}

impl RunSummary {
    pub(super) fn print(&self, output: &mut CommandOutput) {
        self.note_hidden_diagnostics(output);
        if self.style.has_hints && self.counts.warnings >= MANY_WARNINGS {
            self.help_with_many_warnings(output);
        }

        for setting in self.unused_settings() {
            output.warning(&on_one_line(setting.reason.to_string()));
        }

        let not_checked = match self.totals {
            Some(totals) => omissions::detailed_summary(&self.omissions, totals),
            None => omissions::summary(&self.omissions),
        };
        if let Some(line) = not_checked {
            output.print_error(&format!("{line}\n"));
        }

        if !self.style.is_quiet
            && let Some(line) = self.last_line()
        {
            output.print_error(&format!("{line}\n"));
        }
    }

    fn note_hidden_diagnostics(&self, output: &mut CommandOutput) {
        if self.not_shown > 0 {
            let reports = counted(self.not_shown, "more report");
            output.note(&format!("{reports} not shown; --show-all shows all"));
        }
        if self.files_with_unrelated_warnings > 0 {
            let files = counted(self.files_with_unrelated_warnings, "other file");
            output.note(&format!(
                "warnings in {files} are not shown, since nothing ties them to this change; `rf lint` shows all"
            ));
        }
    }

    fn help_with_many_warnings(&self, output: &mut CommandOutput) {
        output.note(
            "--statistics counts the warnings by lint; --write-baseline hides all that exist today",
        );

        // These errors were printed before the warnings, and are easy to miss.
        if self.unchecked.errors > 0 {
            let files = counted(self.unchecked.errors, "file");
            output.error(&format!("{files} could not be checked, as the first lines say"));
        }
    }

    fn unused_settings(&self) -> impl Iterator<Item = &Omission> {
        self.omissions
            .iter()
            .map(|(_, omission)| omission)
            .filter(|omission| omission.kind == OmissionKind::Setting)
    }

    /// Returns a line such as `checked 3 files: 1 fixed, 2 warnings`, unless there is no result to state.
    fn last_line(&self) -> Option<String> {
        let tense = if self.style.is_dry_run { "would be " } else { "" };
        let mut results = Vec::new();
        if self.applied_fixes > 0 {
            results.push(format!("{} {tense}fixed", self.applied_fixes));
        }
        if self.formatted_files > 0 {
            results.push(format!("{} {tense}formatted", counted(self.formatted_files, "file")));
        }

        // Empty counts read "no problems found", which is only true if all files were read.
        let warnings = self.counts.warnings + self.unused_settings().count();
        let counts = Counts { warnings, ..self.counts };
        if counts != Counts::default() || (results.is_empty() && self.has_read_all_files) {
            results.push(counts.to_string());
        }
        if results.is_empty() {
            return None;
        }

        let files = counted(self.checked_files, "file");
        Some(format!("checked {files}: {}{}", results.join(", "), self.baseline_suffix()))
    }

    fn baseline_suffix(&self) -> String {
        match (self.hidden_by_baseline, self.fixed_in_baseline) {
            (0, 0) => String::new(),
            (hidden, 0) => format!("; baseline: {hidden} hidden"),
            (hidden, fixed) => {
                format!(
                    "; baseline: {hidden} hidden, {fixed} fixed (update it with --write-baseline)"
                )
            }
        }
    }
}
