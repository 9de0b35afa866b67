//! The steps of `rf lint` for a project: fix, check, and pass the results to the report.

use super::report::LintReport;
use super::{FixMode, LintArgs};
use crate::cli::output::CommandOutput;
use crate::cli::output::diff::print_diff;
use crate::cli::output::problems::{
    report_config_errors, report_leftovers, report_problems, unreadable_entry, warn_of_problems,
};
use crate::cli::output::progress::with_progress;
use crate::cli::status::Status;
use crate::diagnostic::Level;
use crate::diagnostic::edit::Safety;
use crate::project::{BaselineChanges, BaselineEdit, Change, Project};
use crate::source::raw_bytes::encode;
use crate::text::{PathText, counted, grouped, listed};
use std::collections::HashSet;
use std::path::Path;

/// A run of `rf lint` or `rf check` on an opened project.
pub(super) struct ProjectRun<'a, 'args> {
    pub(super) args: &'args LintArgs,
    pub(super) mode: FixMode,
    pub(super) project: &'a mut Project,
    pub(super) report: &'a mut LintReport<'args>,
    pub(super) output: &'a mut CommandOutput,
}

impl ProjectRun<'_, '_> {
    /// Applies fixes if that is requested, and reports the remaining diagnostics.
    pub(super) fn run(mut self) -> Status {
        if self.mode == FixMode::Report && !self.args.affected {
            self.project.expect_no_changes();
        }

        // The problems of the search for files were reported when the project was opened.
        let reported_problems = self.project.problems().len();
        if self.args.affected {
            self.project.add_affected();

            // A configuration further down can extend a changed one.
            let errors = self.project.config_errors();
            if !errors.is_empty() {
                return report_config_errors(&errors, self.output);
            }
        }

        // A report file is shown beside the files as they are, and `--diff` does not change them.
        if self.mode == FixMode::Diff && !self.args.report.is_empty() {
            with_progress(self.project, Project::check);
            self.report.add_to_report_files_only(self.project, self.output);
        }

        let mut status = if self.mode == FixMode::Report { Status::Success } else { self.fix() };
        if self.mode == FixMode::Print {
            self.print_fixed_text();
        }

        with_progress(self.project, Project::check);
        status = status.max(self.report_unreadable_files(reported_problems));
        self.report.summary.has_read_all_files =
            self.report.summary.checked_files > 0 && status != Status::Io;

        if let Some((edit, _)) = self.args.baseline_edit() {
            status = status.max(self.write_baselines(edit));
        }
        self.summarize_hidden_results();

        // Skipped files must not use up the few annotations that GitHub keeps.
        if self.report.has_annotations() {
            self.report.add_diagnostics(self.project, self.output);
            status = status.max(self.report_skipped_files());
        } else {
            status = status.max(self.report_skipped_files());
            self.report.add_diagnostics(self.project, self.output);
        }
        self.note_unselected_packs();

        if self.report.summary.counts.errors > 0 { status.max(Status::Diagnostics) } else { status }
    }

    /// Applies the fixes, and writes them or prints their diff if the mode says so.
    fn fix(&mut self) -> Status {
        let safety = if self.args.unsafe_fixes { Safety::Unsafe } else { Safety::Safe };
        let (mut fixes, formatted_paths) =
            with_progress(self.project, |project| project.fix_and_format(safety));

        let mut status = Status::Success;
        if self.mode == FixMode::Write {
            for error in self.project.write(&mut fixes) {
                self.output.error(&error.to_string());
                self.report.summary.has_unwritten_fixes = true;
                status = Status::Io;
            }
        }
        report_leftovers(&fixes, self.project, self.output);

        let changes = &fixes.changes;
        let summary = &mut self.report.summary;
        summary.applied_fixes = changes.iter().map(|change| change.fixes).sum();
        summary.formatted_files =
            changes.iter().filter(|change| formatted_paths.contains(&change.path)).count();
        if self.mode == FixMode::Write {
            let describe = |Change { path, .. }: &Change| {
                self.project.describe_change(path, formatted_paths.contains(path))
            };
            summary.changed_files = changes.iter().map(describe).collect();
        }

        status.max(self.report_changes(changes))
    }

    /// Prints the `changes` if they make the run fail: with `--diff` or `--exit-non-zero-on-fix`.
    fn report_changes(&mut self, changes: &[Change]) -> Status {
        if changes.is_empty() {
            return Status::Success;
        }

        if self.mode == FixMode::Diff {
            for change in changes {
                print_diff(change, self.output);
                if shifts_lines(change) {
                    self.report.shifted_files.insert(change.path.clone());
                }
            }
            return Status::Diagnostics;
        }

        if self.args.exit_non_zero_on_fix {
            let paths: Vec<_> = changes.iter().map(|change| change.path.to_slash_lossy()).collect();
            self.output.error("`--exit-non-zero-on-fix` is set, and these files have changed:");
            self.output.list_paths(&paths);
            return Status::Diagnostics;
        }
        Status::Success
    }

    /// Prints the text of standard input, which is the only file of the project.
    fn print_fixed_text(&mut self) {
        let path = self.project.paths().next().unwrap_or(Path::new(""));
        let text = self.project.text(path);
        self.output.print_content(&encode(text.as_deref().unwrap_or_default()));
    }

    /// Reports the paths that could not be read, and counts the checked files. The first `reported_problems` are on
    /// standard error already.
    fn report_unreadable_files(&mut self, reported_problems: usize) -> Status {
        let project = &*self.project;
        report_problems(&project.problems()[reported_problems..], self.output);
        warn_of_problems(project.root_problems(), self.output);

        // A path can have several problems, but only gets one entry in the reports.
        let mut unchecked = HashSet::new();
        for (problems, level) in
            [(project.problems(), Level::Deny), (project.root_problems(), Level::Warn)]
        {
            for problem in problems {
                if unchecked.insert(&*problem.path) {
                    self.report.add_unchecked(&unreadable_entry(problem, level), self.output);
                }
            }
        }

        unchecked.extend(project.skipped_paths());
        self.report.summary.checked_files =
            project.checked_paths().filter(|path| !unchecked.contains(path)).count();

        if project.problems().is_empty() { Status::Success } else { Status::Io }
    }

    fn write_baselines(&mut self, edit: BaselineEdit) -> Status {
        if edit == BaselineEdit::Prune && !self.project.has_baseline() {
            self.output.note("there is no `rf-baseline.jsonl` to prune");
        }

        let describe = match edit {
            BaselineEdit::Record => describe_recording,
            BaselineEdit::Prune => describe_pruning,
        };
        let mut status = Status::Success;
        for result in self.project.write_baselines(edit) {
            match result {
                Ok((path, changes)) => self.output.note(&describe(&path, changes)),
                Err(error) => {
                    self.output.error(&error);
                    status = Status::Io;
                }
            }
        }
        status
    }

    /// Adds to the summary what the diagnostics do not show: the baseline, and what was left out or not checked.
    fn summarize_hidden_results(&mut self) {
        let summary = &mut self.report.summary;

        let comparison = self.project.compare_baselines();
        summary.hidden_by_baseline = comparison.hidden;
        // The comparison is with the fixed texts, which `--diff` does not write.
        if self.mode != FixMode::Diff {
            summary.fixed_in_baseline = comparison.fixed;
        }

        summary.omissions = self.project.omissions();
        summary.files_with_unrelated_warnings = self.project.files_with_unrelated_warnings();
    }

    /// Names the policy packs that no lock selects. Some teams do that on purpose, so it's no diagnostic.
    fn note_unselected_packs(&mut self) {
        let names = Vec::from_iter(self.project.unselected_packs());
        let (noun, pronoun) = match names.len() {
            0 => return,
            1 => ("pack", "it"),
            _ => ("packs", "them"),
        };
        self.output.note(&format!(
            "no `rootform.lock` selects the policy {noun} {}, so Rootform only runs {pronoun} with `--policy-pack`",
            listed(&names, "or")
        ));
    }

    /// Reports the files that are not HCL 2.
    fn report_skipped_files(&mut self) -> Status {
        let mut status = Status::Success;
        for file in self.project.skipped_files().filter(|file| file.skip.level != Level::Allow) {
            self.report.add_skipped(&file, self.output);

            if file.skip.level == Level::Deny {
                self.report.summary.has_read_all_files = false;
                status = Status::Diagnostics;
            }
        }
        status
    }
}

/// Returns a sentence like ``wrote `rf-baseline.jsonl`: 3 entries added (1 error), 2 removed``.
fn describe_recording(
    path: &Path,
    BaselineChanges { added, added_errors, removed, .. }: BaselineChanges,
) -> String {
    let entries = if added == 1 { "entry" } else { "entries" };
    let errors = counted(added_errors, "error");
    let [added, removed] = [added, removed].map(grouped);
    format!(
        "wrote `{}`: {added} {entries} added ({errors}), {removed} removed",
        path.with_slashes()
    )
}

/// Returns a sentence like ``pruned `rf-baseline.jsonl`: 2 entries removed, 1 narrowed``.
fn describe_pruning(path: &Path, changes: BaselineChanges) -> String {
    let BaselineChanges { removed, shrunk, skipped, .. } = changes;
    let entries =
        |count| format!("{} {}", grouped(count), if count == 1 { "entry" } else { "entries" });

    let mut parts =
        vec![format!("{} removed", entries(removed)), format!("{} narrowed", grouped(shrunk))];
    if skipped > 0 {
        parts.push(format!("{} kept until the new diagnostics nearby are fixed", grouped(skipped)));
    }
    format!("pruned `{}`: {}", path.with_slashes(), parts.join(", "))
}

/// Checks whether a change adds or removes lines.
fn shifts_lines(change: &Change) -> bool {
    change.before.text.lines().count() != change.after.text.lines().count()
}
