//! Prints and counts the diagnostics of `rf lint`, and writes them to the files of `--report`.

use super::advice::AdviceTable;
use super::checkout::report_root;
use super::limits::{
    check_max_warnings, exceeds_limits, report_denied_omissions, warn_of_sarif_limits,
};
use super::report_files::ReportFiles;
use super::statistics::Statistics;
use super::summary::{Explanation, RunSummary, SummaryStyle};
use super::{FixMode, LintArgs};
use crate::cli::hints;
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::report_skipped;
use crate::cli::status::Status;
use crate::diagnostic::Level;
use crate::project::{FileDiagnostics, Project, SkippedFile};
use crate::report::unchecked::UncheckedFile;
use crate::report::{Counts, Format, ReportedFile, Reporter, UncheckedParts, order};
use crate::text::PathText;
use std::borrow::Cow;
use std::collections::HashSet;
use std::path::PathBuf;
use std::{mem, slice};

/// Number of files whose diagnostics are rendered in parallel before they are printed.
const BATCH_SIZE: usize = 512;

/// Prints and counts the diagnostics of a run.
pub(super) struct LintReport<'args> {
    args: &'args LintArgs,
    mode: FixMode,
    /// Renders the diagnostics in the format of `--format`.
    reporter: Reporter,
    /// The table of `--statistics`, which replaces the diagnostics.
    statistics: Option<Statistics>,
    report_files: ReportFiles,
    /// The numbers of the diagnostics in `report_files`, without those of files that were not checked.
    counts_in_report_files: Counts,
    /// The skipped files that are reported as diagnostics.
    skipped_files: Vec<PathBuf>,
    /// The files in which the patch of `--diff` adds or removes lines.
    pub(super) shifted_files: HashSet<PathBuf>,
    pub(super) summary: RunSummary,
}

impl<'args> LintReport<'args> {
    /// Writes the start of all reports. If the values of `--report` are invalid, returns the exit status.
    pub(super) fn begin(
        args: &'args LintArgs,
        mode: FixMode,
        project: Option<&Project>,
        output: &mut CommandOutput,
    ) -> Result<Self, Status> {
        let checked_paths = || project.into_iter().flat_map(Project::paths);
        let given_paths = args.files.paths.iter().map(PathBuf::as_path);
        let formats = args.report.iter().map(|request| request.format).chain([args.format]);
        let root = report_root(formats, checked_paths().chain(given_paths));

        let custom_lints = project.map_or_default(Project::custom_lints);
        let report_files =
            ReportFiles::begin(&args.report, checked_paths(), &root, &custom_lints, output)?;

        let style = if mode.owns_standard_output() { output.error_style() } else { output.style };
        let report = Self {
            args,
            mode,
            reporter: Reporter::new(args.format, style).rooted(root),
            statistics: args.statistics.then(Statistics::default),
            report_files,
            counts_in_report_files: Counts::default(),
            skipped_files: Vec::new(),
            shifted_files: HashSet::new(),
            summary: RunSummary { style: summary_style(args, mode), ..RunSummary::default() },
        };

        if report.shows_diagnostics() {
            report.print(&report.reporter.begin_with(&custom_lints), output);
        }
        Ok(report)
    }

    /// Adds a file that was not checked to all reports.
    pub(super) fn add_unchecked(&mut self, file: &UncheckedFile, output: &mut CommandOutput) {
        let report = file.report();
        self.summary.unchecked += report.counts();
        self.report_files.write(slice::from_ref(&report), output);
        if let Some(statistics) = &mut self.statistics {
            statistics.add(&report);
        }

        // In the text format, the same message is on standard error already.
        if self.shows_diagnostics() && self.args.format != Format::Text {
            let text = self.reporter.file(&report);
            self.print(&text, output);
        }
    }

    /// Adds a file that is not HCL 2 to all reports.
    pub(super) fn add_skipped(&mut self, file: &SkippedFile, output: &mut CommandOutput) {
        report_skipped(file, output);

        self.skipped_files.push(file.path.clone());
        let entry = UncheckedFile::skipped(&file.path, file.skip.level, file.skip.cause);
        self.add_unchecked(&entry, output);
    }

    /// Writes the diagnostics of the last check to the files of `--report`, and does not print them.
    pub(super) fn add_to_report_files_only(
        &mut self,
        project: &Project,
        output: &mut CommandOutput,
    ) {
        let files = project.diagnostics_of_checked_files();
        let paths: Vec<_> = files.iter().map(|file| file.path.to_slash_lossy()).collect();
        self.add_to_report_files(&file_reports(files, &paths), output);
    }

    fn add_to_report_files(&mut self, reports: &[ReportedFile<'_>], output: &mut CommandOutput) {
        for report in reports {
            self.counts_in_report_files += report.counts();
        }
        self.report_files.write(reports, output);
    }

    /// Counts and prints the diagnostics of the last check.
    pub(super) fn add_diagnostics(&mut self, project: &Project, output: &mut CommandOutput) {
        let files = project.diagnostics_of_checked_files();
        let has_shifted_lines = files
            .iter()
            .any(|file| !file.diagnostics.is_empty() && self.shifted_files.contains(file.path));
        if has_shifted_lines {
            output.note("the line numbers below are those after the patch is applied");
        }
        let mistakes = files.iter().map(|file| project.count_unaddressed_mistakes(file));
        self.summary.likely_mistakes = mistakes.sum();
        let lacks_schemas = files.iter().all(|file| file.diagnostics.is_empty())
            && self.gives_hints(project, output)
            && project.lacks_schemas();

        let mut previews = files
            .iter()
            .flat_map(|file| &file.diagnostics)
            .filter_map(|(_, it)| it.format_preview());
        let has_hidden_strings = self.shows_diagnostics()
            && self.args.format == Format::Text
            && previews.any(|preview| preview.hides_strings);
        self.summary.explanation = has_hidden_strings
            .then_some(Explanation::HiddenStrings)
            .or(lacks_schemas.then_some(Explanation::NoSchema));

        self.summary.copied_files = project.find_copied_files(&files);

        let paths: Vec<_> = files.iter().map(|file| file.path.to_slash_lossy()).collect();
        let reports = file_reports(files, &paths);
        for report in &reports {
            self.summary.add(report);
            if let Some(statistics) = &mut self.statistics {
                statistics.add(report);
            }
        }

        // With `--diff`, the report files have got the diagnostics from before the fixes.
        if self.mode != FixMode::Diff {
            self.add_to_report_files(&reports, output);
        }
        if self.shows_diagnostics() {
            self.print_diagnostics(reports, project, output);
        }
    }

    fn print_diagnostics(
        &mut self,
        mut reports: Vec<ReportedFile<'_>>,
        project: &Project,
        output: &mut CommandOutput,
    ) {
        if self.counts_advice(output) {
            let advice = AdviceTable::take_from(&mut reports);
            self.summary.only_counted = advice.count();
            self.print(&advice.render(project.has_baseline()), output);
        }
        let reports = match self.args.format {
            Format::Text if output.is_terminal() => order::for_terminal(reports),
            Format::Text => order::for_log(reports),
            Format::Github => order::for_annotations(reports),
            _ => reports,
        };

        for batch in reports.chunks(BATCH_SIZE) {
            let forks: Vec<_> =
                batch.iter().map(|report| (self.reporter.fork(report), report)).collect();
            for text in
                project.map_in_parallel(&forks, |(reporter, report)| reporter.clone().file(report))
            {
                self.print(&text, output);
            }
        }
    }

    /// Ends all reports, prints the summary, and applies the limits of the command line. Returns the final status of
    /// a run that has had `status` so far.
    pub(super) fn end(mut self, status: Status, output: &mut CommandOutput) -> Status {
        let mut total = self.summary.counts;
        total += self.summary.unchecked;
        let mut total_in_report_files = self.counts_in_report_files;
        total_in_report_files += self.summary.unchecked;

        self.skipped_files.sort();
        let not_checked = UncheckedParts {
            omissions: &self.summary.omissions,
            denied: self.args.denied_omissions(),
            reported_files: &self.skipped_files,
        };
        match &self.statistics {
            Some(statistics) => self.print(&statistics.table(), output),
            None => self.print(&self.reporter.end_with(&total, not_checked), output),
        }

        let report_files = mem::take(&mut self.report_files);
        if report_files.has_format(Format::Sarif) {
            warn_of_sarif_limits(total_in_report_files, output);
        } else if self.args.format == Format::Sarif {
            warn_of_sarif_limits(total, output);
        }
        let status = status.max(report_files.end(&total_in_report_files, not_checked, output));

        if let Some(statistics) = &self.statistics {
            statistics.name_files_with(Level::Deny, output);
        }
        let warnings = self.summary.counts.warnings;
        let passes = status == Status::Success
            && !exceeds_limits(warnings, self.args.max_warnings, not_checked);
        self.summary.print(not_checked, passes, output);

        status
            .max(check_max_warnings(
                warnings,
                self.args.max_warnings,
                self.statistics.as_ref(),
                output,
            ))
            .max(report_denied_omissions(not_checked, output))
    }

    /// Checks whether any report consists of annotations for GitHub.
    pub(super) fn has_annotations(&self) -> bool {
        self.args.format == Format::Github || self.report_files.has_format(Format::Github)
    }

    fn gives_hints(&self, project: &Project, output: &CommandOutput) -> bool {
        // `rf check`, `--affected`, and the other formats are for CI and hooks.
        let is_for_people = !project.checks_format()
            && !self.args.affected
            && matches!(self.args.format, Format::Text | Format::Concise);
        (is_for_people || output.is_terminal())
            && !self.args.quiet
            && hints::are_wanted(&self.args.files, project, output)
    }

    /// Checks whether advice is counted in a table, and not shown.
    fn counts_advice(&self, output: &CommandOutput) -> bool {
        let LintArgs { format, show_all, select, .. } = self.args;
        let wants_everything = *show_all || !select.is_empty();
        output.is_terminal()
            && *format == Format::Text
            && !wants_everything
            && self.summary.is_long()
    }

    /// Checks whether diagnostics are printed, and not only statistics.
    const fn shows_diagnostics(&self) -> bool {
        self.statistics.is_none()
    }

    /// Prints a part of the report to the stream that has the diagnostics in this mode.
    fn print(&self, text: &str, output: &mut CommandOutput) {
        if self.mode.owns_standard_output() && !text.is_empty() {
            output.print_error(text);
        } else {
            output.print(text);
        }
    }
}

fn summary_style(args: &LintArgs, mode: FixMode) -> SummaryStyle {
    SummaryStyle {
        is_dry_run: mode == FixMode::Diff,
        shows_all: args.show_all,
        is_quiet: args.quiet,
    }
}

/// Prepares the diagnostics of `files` for a reporter. `paths` has the path of each file as text.
fn file_reports<'a>(
    files: Vec<FileDiagnostics<'a>>,
    paths: &'a [Cow<'_, str>],
) -> Vec<ReportedFile<'a>> {
    files
        .into_iter()
        .zip(paths)
        .map(|(file, path)| {
            ReportedFile::new(path, file.text, file.diagnostics).hiding(file.sensitive)
        })
        .collect()
}
