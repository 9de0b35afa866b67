//! Checks and fixes a project for `rf lint`, and prints and counts the results.

use super::causes::Causes;
use super::limits::{check_max_warnings, report_denied_omissions, warn_of_sarif_limits};
use super::{LintArgs, Mode};
use crate::cli::diff::unified;
use crate::cli::files::{self, report_problems, report_skipped, with_progress};
use crate::cli::output::Output;
use crate::cli::reports::Reports;
use crate::cli::statistics::Statistics;
use crate::cli::status::Status;
use crate::cli::summary::Summary;
use crate::diagnostic::edit::Safety;
use crate::lint::Level;
use crate::lint_files::custom::CustomLint;
use crate::messages::skipped_file;
use crate::project::{Change, FullDiagnostics, Project};
use crate::report::abridge::abridge;
use crate::report::order::by_importance;
use crate::report::unchecked::Unchecked;
use crate::report::{Counts, FileReport, NotChecked, OutputFormat, Reporter, Root, unformatted};
use crate::source::raw_bytes::encode;
use std::borrow::Cow;
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::slice;
use std::sync::Arc;

/// Number of files whose diagnostics are rendered in parallel before they are printed.
const BATCH: usize = 512;

fn write_baselines(project: &mut Project, output: &mut Output) -> Status {
    let mut status = Status::Success;
    for result in project.write_baselines() {
        match result {
            Ok(path) => output.note(&format!("wrote `{}`", path.display())),
            Err(error) => {
                output.error(&error);
                status = Status::Io;
            }
        }
    }
    status
}

/// Returns the diagnostics of the last check, without those of skipped files.
fn diagnostics_by_file(project: &Project) -> Vec<FullDiagnostics<'_>> {
    let is_checked = |file: &FullDiagnostics<'_>| {
        file.diagnostics.iter().all(|(_, diagnostic)| diagnostic.lint != skipped_file::NAME)
    };
    project.full_diagnostics().filter(is_checked).collect()
}

/// Prepares the diagnostics of `files` for a reporter. `paths` has the path of each file as text.
fn file_reports<'a>(
    files: Vec<FullDiagnostics<'a>>,
    paths: &'a [Cow<'_, str>],
) -> Vec<FileReport<'a>> {
    let report = |(file, path): (FullDiagnostics<'a>, &'a Cow<'_, str>)| {
        FileReport::of(path, file.text, file.diagnostics).hiding(file.sensitive)
    };
    files.into_iter().zip(paths).map(report).collect()
}

fn shifts_lines(change: &Change) -> bool {
    change.before.text.lines().count() != change.after.text.lines().count()
}

/// Prints and counts the diagnostics of a run.
pub(super) struct Report {
    reporter: Reporter,
    format: OutputFormat,
    /// The files of `--report`.
    files: Reports,
    /// The numbers of the diagnostics in `files`, without those of files that were not checked.
    counts_in_files: Counts,
    mode: Mode,
    /// The table of `--statistics`, which replaces the diagnostics.
    statistics: Option<Statistics>,
    /// Whether advice and repeated diagnostics are only counted.
    is_abridged: bool,
    causes: Causes,
    /// The skipped files that are reported as diagnostics.
    skipped_files: Vec<PathBuf>,
    /// The files in which the patch of `--diff` adds or removes lines.
    shifted_files: HashSet<PathBuf>,
    summary: Summary,
}

impl Report {
    pub(super) fn new(
        args: &LintArgs,
        mode: Mode,
        files: Reports,
        root: Root,
        output: &Output,
    ) -> Self {
        let style = if mode.owns_standard_output() { output.error_style() } else { output.style };
        let is_for_people = matches!(args.format, OutputFormat::Text | OutputFormat::Concise);
        Self {
            reporter: Reporter::of(args.format, style).rooted(root),
            format: args.format,
            files,
            counts_in_files: Counts::default(),
            mode,
            statistics: args.statistics.then(Statistics::default),
            is_abridged: output.is_terminal() && !args.show_all,
            causes: Causes::default(),
            skipped_files: Vec::new(),
            shifted_files: HashSet::new(),
            summary: Summary {
                is_dry_run: mode == Mode::Diff,
                has_hints: is_for_people && !args.statistics && mode != Mode::Diff,
                is_quiet: args.quiet,
                ..Summary::default()
            },
        }
    }

    pub(super) fn begin(&self, custom: &[Arc<CustomLint>], output: &mut Output) {
        if self.shows_diagnostics() {
            self.write(output, &self.reporter.begin_with(custom));
        }
    }

    /// Checks a project, applies fixes if requested, and reports the remaining diagnostics.
    pub(super) fn project(
        &mut self,
        project: &mut Project,
        args: &LintArgs,
        output: &mut Output,
    ) -> Status {
        let mut status = Status::Success;
        let already_reported = project.problems().len();
        if args.affected {
            project.add_affected();

            // A configuration further down can extend a changed one.
            let errors = project.config_errors();
            if !errors.is_empty() {
                return files::report_config_errors(&errors, output);
            }
        }
        // A report is shown beside the files as they are, and `--diff` does not change them.
        if self.mode == Mode::Diff && !args.report.is_empty() {
            with_progress(project, Project::check);
            self.write_report_files(project, output);
        }
        if self.mode != Mode::Report {
            status = self.fix(project, args, output);
        }
        if self.mode == Mode::Print {
            let path = project.paths().next().map(Path::to_owned).unwrap_or_default();
            output.print_content(&encode(project.text(&path).as_deref().unwrap_or_default()));
        }

        with_progress(project, Project::check);
        // Problems of the search for files were reported before.
        report_problems(&project.problems()[already_reported..], output);
        report_problems(project.root_problems(), output);
        if !project.problems().is_empty() {
            status = Status::Io;
        }
        self.unreadable(project, output);
        self.summary.all_read = self.summary.checked > 0 && status != Status::Io;

        if args.write_baseline {
            status = status.max(write_baselines(project, output));
        }
        let comparison = project.compare_baselines();
        self.summary.hidden_by_baseline = comparison.hidden;
        self.summary.fixed_in_baseline = comparison.fixed;
        self.summary.omissions = project.omissions();
        self.summary.with_unrelated_warnings = project.files_with_unrelated_warnings();
        self.summary.totals =
            (output.is_terminal() && self.format == OutputFormat::Text).then(|| project.totals());

        status = status.max(self.skipped(project, output));
        self.diagnostics(diagnostics_by_file(project), project, args, output);
        if self.summary.counts.errors > 0 { status.max(Status::Diagnostics) } else { status }
    }

    /// Adds each path that could not be read to the reports once, and counts the checked files.
    fn unreadable(&mut self, project: &Project, output: &mut Output) {
        let mut unchecked = HashSet::new();
        for (problems, level) in
            [(project.problems(), Level::Deny), (project.root_problems(), Level::Warn)]
        {
            for problem in problems.iter().filter(|problem| unchecked.insert(&*problem.path)) {
                self.unchecked(&files::unchecked(problem, level), output);
            }
        }

        unchecked.extend(project.other_formats().map(|(path, _)| path));
        self.summary.checked = project.paths().filter(|path| !unchecked.contains(path)).count();
    }

    /// Reports the files that are not HCL 2.
    fn skipped(&mut self, project: &Project, output: &mut Output) -> Status {
        let mut status = Status::Success;
        for file in project.skipped_files().filter(|file| file.skip.level != Level::Allow) {
            report_skipped(&file, output);
            self.skipped_files.push(file.path.clone());
            self.unchecked(
                &Unchecked::skipped(&file.path, file.skip.level, &file.skip.cause),
                output,
            );
            if file.skip.level == Level::Deny {
                self.summary.all_read = false;
                status = Status::Diagnostics;
            }
        }
        status
    }

    /// Checks whether diagnostics are printed, and not only statistics.
    const fn shows_diagnostics(&self) -> bool {
        self.statistics.is_none()
    }

    fn write(&self, output: &mut Output, text: &str) {
        if self.mode.owns_standard_output() && !text.is_empty() {
            output.print_error(text);
        } else {
            output.print(text);
        }
    }

    /// Applies the fixes, and writes them or prints their diff if the mode says so.
    fn fix(&mut self, project: &mut Project, args: &LintArgs, output: &mut Output) -> Status {
        let allowed = if args.unsafe_fixes { Safety::Unsafe } else { Safety::Safe };
        let mut status = Status::Success;
        let mut fixes = with_progress(project, |project| project.fix(allowed));
        let formatted = project.format_after(&mut fixes);
        if self.mode == Mode::Write {
            for error in project.write(&mut fixes) {
                output.error(&error.to_string());
                status = Status::Io;
            }
        }
        files::report_leftovers(&fixes, project, output);

        let is_formatted = |change: &&Change| formatted.contains(&change.path);
        self.summary.formatted = fixes.changes.iter().filter(is_formatted).count();
        self.summary.fixed = fixes.changes.iter().map(|change| change.fixes).sum();
        if fixes.changes.is_empty() {
            return status;
        }

        if self.mode == Mode::Diff {
            for change in &fixes.changes {
                output.print(unified(change, output.diff_style()));
            }
            self.shifted_files = fixes
                .changes
                .iter()
                .filter(|change| shifts_lines(change))
                .map(|change| change.path.clone())
                .collect();
            return Status::Diagnostics;
        }

        if args.exit_non_zero_on_fix {
            let paths: Vec<_> =
                fixes.changes.iter().map(|change| change.path.to_string_lossy()).collect();
            output.error("`--exit-non-zero-on-fix` is set, and these files have changed:");
            output.list_paths(&paths);
            return status.max(Status::Diagnostics);
        }
        status
    }

    /// Writes the diagnostics of the last check to the files of `--report` alone.
    fn write_report_files(&mut self, project: &Project, output: &mut Output) {
        let files = diagnostics_by_file(project);
        let paths: Vec<_> = files.iter().map(|file| file.path.to_string_lossy()).collect();
        self.add_to_report_files(&file_reports(files, &paths), output);
    }

    fn add_to_report_files(&mut self, reports: &[FileReport<'_>], output: &mut Output) {
        for report in reports {
            self.counts_in_files += report.counts();
        }
        self.files.write(reports, output);
    }

    fn diagnostics(
        &mut self,
        files: Vec<FullDiagnostics<'_>>,
        project: &Project,
        args: &LintArgs,
        output: &mut Output,
    ) {
        let has_shifted_lines = files
            .iter()
            .any(|file| !file.diagnostics.is_empty() && self.shifted_files.contains(file.path));
        if has_shifted_lines {
            output.note("the line numbers below are those after the patch is applied");
        }

        let paths: Vec<_> = files.iter().map(|file| file.path.to_string_lossy()).collect();
        let mut reports = file_reports(files, &paths);
        for report in &reports {
            self.summary.counts += report.counts();
            self.causes.add_counted(report);
            self.statistics.iter_mut().for_each(|statistics| statistics.add(report));
        }

        if self.mode != Mode::Diff {
            self.add_to_report_files(&reports, output);
        }
        if !self.shows_diagnostics() {
            return;
        }
        let mut unformatted = Vec::new();
        if self.format == OutputFormat::Text {
            reports = by_importance(reports);
            if self.is_abridged {
                unformatted = self.fold(&mut reports, args, output);
            }
        }

        for report in &reports {
            self.causes.add_shown(report.path, report.counts());
        }
        for path in &unformatted {
            self.causes.add_shown(path, Counts { errors: 1, ..Counts::default() });
        }

        for batch in reports.chunks(BATCH) {
            let forks: Vec<_> =
                batch.iter().map(|report| (self.reporter.fork(report), report)).collect();
            for text in project.map(&forks, |(reporter, report)| reporter.clone().file(report)) {
                self.write(output, &text);
            }
        }
        self.write(output, &unformatted::list(&unformatted, output.style));
    }

    /// Shortens the reports for a terminal, and prints the numbers of the advice that is left out. Returns the
    /// unformatted files whose reports are left out.
    fn fold<'a>(
        &mut self,
        reports: &mut [FileReport<'a>],
        args: &LintArgs,
        output: &mut Output,
    ) -> Vec<&'a str> {
        let is_asked_for =
            |lint: &str| !args.select.is_empty() || args.deny.iter().any(|name| name == lint);
        let removed = abridge(reports, &is_asked_for);
        self.summary.not_shown = removed.count;

        let mut advice = Statistics::default();
        removed.advice.iter().for_each(|report| advice.add(report));
        let table = advice.table();
        if !table.is_empty() {
            self.write(output, &format!("advice (--select NAME shows the places):\n{table}\n"));
        }
        removed.unformatted
    }

    /// Adds a file that was not checked to all reports.
    pub(super) fn unchecked(&mut self, file: &Unchecked, output: &mut Output) {
        let report = file.report();
        self.summary.unchecked += report.counts();
        self.files.write(slice::from_ref(&report), output);
        self.statistics.iter_mut().for_each(|statistics| statistics.add(&report));
        // In the text format, the same text is on standard error.
        if self.shows_diagnostics() && self.format != OutputFormat::Text {
            let text = self.reporter.file(&report);
            self.write(output, &text);
        }
    }

    /// Ends all reports, prints the summary, and applies the limits of the command line.
    pub(super) fn end(mut self, args: &LintArgs, output: &mut Output) -> Status {
        let mut total = self.summary.counts;
        total += self.summary.unchecked;
        let mut total_in_files = self.counts_in_files;
        total_in_files += self.summary.unchecked;
        let files = std::mem::take(&mut self.files);

        self.skipped_files.sort();
        let not_checked = NotChecked {
            all: &self.summary.omissions,
            denied: args.denied_omissions(),
            reported_files: &self.skipped_files,
        };
        match &self.statistics {
            Some(statistics) => self.write(output, &statistics.table()),
            None => self.write(output, &self.reporter.end_with(&total, not_checked)),
        }

        if files.has_sarif {
            warn_of_sarif_limits(total_in_files, output);
        } else if self.format == OutputFormat::Sarif {
            warn_of_sarif_limits(total, output);
        }
        let written = files.end(&total_in_files, not_checked, output);

        let with_errors = self.causes.with_unseen_errors();
        if !with_errors.is_empty() {
            output.note("the errors that are not shown are in these files:");
            output.list_paths(&with_errors);
        }
        self.summary.print(output);

        let warnings = self.summary.counts.warnings;
        written
            .max(check_max_warnings(warnings, args.max_warnings, &self.causes, output))
            .max(report_denied_omissions(not_checked, output))
    }
}
