//! The last lines of `rf lint` and `rf check`.

use super::limits::has_denied_omissions;
use crate::cli::output::problems::suggest_exclusion;
use crate::cli::output::{CommandOutput, MAX_LISTED_PATHS};
use crate::diagnostic::omission::{Omission, OmissionKind};
use crate::lint::is_syntax_error;
use crate::project::CopiedFileHint;
use crate::quoting::toml_array;
use crate::report::{Counts, ReportedFile, UncheckedParts, logs, omissions};
use crate::text::{counted, grouped, listed, on_one_line};
use std::path::PathBuf;

/// Maximum number of diagnostics of a run that is short enough to be read as a whole.
const FEW_DIAGNOSTICS: usize = 10;

/// What a run has found and done.
#[derive(Default)]
pub(super) struct RunSummary {
    pub(super) style: SummaryStyle,
    /// The numbers of the diagnostics in the checked files.
    pub(super) counts: Counts,
    /// The number of errors in `counts` that only mean that a file is not formatted.
    pub(super) unformatted_files: usize,
    pub(super) files_with_syntax_errors: usize,
    pub(super) explanation: Option<Explanation>,
    /// The number of warnings that `-D mistakes` would raise, in files that have no level for `mistakes`.
    pub(super) likely_mistakes: usize,
    /// The entries for files that were not checked, which `--max-warnings` does not count.
    pub(super) unchecked: Counts,
    pub(super) omissions: Vec<(PathBuf, Omission)>,
    /// The number of diagnostics that a terminal has counted in a table.
    pub(super) only_counted: usize,
    /// The number of files whose warnings `--affected` has left out.
    pub(super) files_with_unrelated_warnings: usize,
    pub(super) copied_files: Option<CopiedFileHint>,
    pub(super) applied_fixes: usize,
    /// Whether `--fix` failed to write a file, so that suggesting it again would not help.
    pub(super) has_unwritten_fixes: bool,
    /// A line for each file that `--fix` wrote.
    pub(super) changed_files: Vec<String>,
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

/// A note about output that is easy to misread.
#[derive(Clone, Copy)]
pub(super) enum Explanation {
    /// The preview of an unformatted file was printed without the text of a string.
    HiddenStrings,
    /// There are no diagnostics for plain HCL without a schema.
    NoSchema,
}

impl Explanation {
    const fn text(self) -> &'static str {
        match self {
            Self::HiddenStrings => {
                "previews show strings as `…`, which formatting leaves unchanged; pass `--diff` to see them"
            }
            Self::NoSchema => {
                "without a schema, nothing is unknown or deprecated, and `near-limit` has no limits to apply; link one with `# rf-lint: schema(FILE)`, or draft one with `rf schema infer`"
            }
        }
    }
}

/// How the summary is worded, and which parts it has.
#[derive(Default)]
pub(super) struct SummaryStyle {
    /// Whether the changes were only shown.
    pub(super) is_dry_run: bool,
    /// Whether all changed files and unchecked items are listed, and not only counted.
    pub(super) shows_all: bool,
    /// Whether the line with the counts is left out. What was not checked is still named.
    pub(super) is_quiet: bool,
}

impl RunSummary {
    /// Counts the diagnostics of a checked file.
    pub(super) fn add(&mut self, report: &ReportedFile<'_>) {
        let diagnostics = || report.diagnostics().iter().map(|(_, diagnostic)| diagnostic);

        self.counts += report.counts();
        self.unformatted_files +=
            diagnostics().filter(|found| found.is_fixed_by_formatting()).count();
        self.files_with_syntax_errors += usize::from(diagnostics().any(is_syntax_error));
    }

    /// Checks whether the run has so many diagnostics that the first ones are easy to miss.
    pub(super) const fn is_long(&self) -> bool {
        self.counts.errors + self.counts.warnings > FEW_DIAGNOSTICS
    }

    /// Prints the notes, what was not checked, and the counts. `passes` tells whether the run will succeed.
    pub(super) fn print(
        &self,
        not_checked: UncheckedParts<'_>,
        passes: bool,
        output: &mut CommandOutput,
    ) {
        if !self.style.is_quiet {
            self.list_changed_files(output);
        }

        // These errors were printed before all diagnostics.
        if self.is_long() && self.unchecked.errors > 0 {
            let files = counted(self.unchecked.errors, "file");
            output.error(&format!("{files} could not be checked; see the errors at the top"));
        }
        suggest_exclusion(self.unchecked.errors + self.files_with_syntax_errors, output);
        if let Some(explanation) = self.explanation.filter(|_| !self.style.is_quiet) {
            output.note(explanation.text());
        }
        self.note_copied_files(output);
        self.note_hidden_diagnostics(output);
        if passes && !self.style.is_quiet {
            self.note_likely_mistakes(output);
        }

        for setting in self.unused_settings() {
            output.warning(&on_one_line(setting.reason.to_string()));
        }

        for line in omissions::footer(not_checked, self.style.shows_all).lines() {
            output.print_sentence(line);
        }

        if !self.style.is_quiet
            && let Some(line) = self.last_line(not_checked)
        {
            output.print_sentence(&line);
        }
    }

    fn list_changed_files(&self, output: &mut CommandOutput) {
        let is_shortened = output.is_terminal() && !self.style.shows_all;
        let limit = if is_shortened { MAX_LISTED_PATHS } else { usize::MAX };
        for line in self.changed_files.iter().take(limit) {
            output.print_sentence(&logs::line(line));
        }

        if self.changed_files.len() > limit {
            let others = counted(self.changed_files.len() - limit, "more file");
            output.print_sentence(&format!("fixed {others} (`--show-all` lists every file)"));
        }
    }

    fn note_copied_files(&self, output: &mut CommandOutput) {
        let Some(CopiedFileHint { module_count, originals, globs }) = &self.copied_files else {
            return;
        };

        let pronoun = if originals.len() == 1 { "it" } else { "them" };
        output.note(&format!(
            "{module_count} modules lack names from {}; if a script copies {pronoun} in, add this under `[terraform]` in `rf-lint.toml`:",
            listed(originals, "and")
        ));
        let setting = format!("generated-files = {}", toml_array(globs));
        output.print_error(&(logs::line(&setting) + "\n"));
    }

    fn note_hidden_diagnostics(&self, output: &mut CommandOutput) {
        match self.only_counted {
            0 => {}
            1 => output.note("1 diagnostic was collapsed; pass `--show-all` to see it"),
            count => output.note(&format!(
                "{} were collapsed; pass `--show-all` to see them",
                counted(count, "diagnostic")
            )),
        }
        if self.files_with_unrelated_warnings > 0 {
            let files = counted(self.files_with_unrelated_warnings, "other file");
            output.note(&format!(
                "warnings in {files} are unrelated to this change; run `rf lint` in the repository root to see them"
            ));
        }
    }

    fn note_likely_mistakes(&self, output: &mut CommandOutput) {
        match self.likely_mistakes {
            0 => {}
            1 => output.note("1 warning is a likely mistake; pass `-D mistakes` to fail on it"),
            count => output.note(&format!(
                "{} are likely mistakes; pass `-D mistakes` to fail on them",
                counted(count, "warning")
            )),
        }
    }

    fn unused_settings(&self) -> impl Iterator<Item = &Omission> {
        self.omissions
            .iter()
            .map(|(_, omission)| omission)
            .filter(|omission| omission.kind == OmissionKind::Setting)
    }

    /// Returns a line such as `checked 3 files: 1 problem fixed, 2 warnings`, unless there is no result to state.
    fn last_line(&self, not_checked: UncheckedParts<'_>) -> Option<String> {
        let tense = if self.style.is_dry_run { "would be " } else { "" };
        let mut results = Vec::new();
        if self.applied_fixes > 0 {
            results.push(format!("{} {tense}fixed", counted(self.applied_fixes, "problem")));
        }
        if self.formatted_files > 0 {
            results.push(format!("{} {tense}formatted", counted(self.formatted_files, "file")));
        }

        // Empty counts read "no problems found", which is only true if all files were read, and no omission fails the run.
        let is_complete = self.has_read_all_files && !has_denied_omissions(not_checked);
        let warnings = self.counts.warnings + self.unused_settings().count();
        let fixable = if self.has_unwritten_fixes { 0 } else { self.counts.fixable };
        let counts = Counts { warnings, fixable, ..self.counts };
        let is_clean = counts == Counts::default();
        if !is_clean || (results.is_empty() && is_complete) {
            results.push(if is_clean && self.hidden_by_baseline > 0 {
                "no new problems".to_owned()
            } else {
                counts.summary(self.unformatted_files)
            });
        }
        if results.is_empty() {
            return None;
        }

        let files = counted(self.checked_files, "file");
        Some(format!("checked {files}: {}{}", results.join(", "), self.baseline_suffix()))
    }

    fn baseline_suffix(&self) -> String {
        let [hidden, fixed] = [self.hidden_by_baseline, self.fixed_in_baseline].map(grouped);
        match (self.hidden_by_baseline, self.fixed_in_baseline) {
            (0, 0) => String::new(),
            (_, 0) => format!("; baseline: {hidden} hidden"),
            // Pruning skips the modules with new diagnostics.
            _ if self.counts != Counts::default() => {
                format!("; baseline: {hidden} hidden, {fixed} no longer needed")
            }
            _ => {
                format!(
                    "; baseline: {hidden} hidden, {fixed} no longer needed (run `rf lint --prune-baseline`)"
                )
            }
        }
    }
}
