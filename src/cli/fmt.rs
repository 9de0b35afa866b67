//! `rf fmt`: formats files, or shows what would change.

use super::args::{Color, FmtArgs};
use super::diff::{listed_name, unified};
use super::files::{self, Input, Paths, report_problems, report_skipped, with_progress};
use super::output::Output;
use super::status::Status;
use super::terraform_flags::TerraformFlags;
use crate::lint::Level;
use crate::project::{FormatMode, FormatOutcome, Project, SkippedFile};
use crate::report::{FileReport, Format, Reporter, unformatted};
use crate::source::raw_bytes::encode;
use std::ffi::OsString;
use std::path::Path;

/// What happens to a file that is not formatted.
#[derive(Clone, Copy)]
struct OnChange {
    shows_name: bool,
    shows_diff: bool,
    action: Action,
    status: Status,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    /// Report the file, as with `--check` and `--diff`.
    Check,
    Write,
    /// Leave the file as it is, as with the `-write=false` of Terraform.
    Keep,
}

impl OnChange {
    /// Combines the flags of `rf fmt` with those of `terraform fmt`.
    fn new(args: &FmtArgs, terraform: TerraformFlags) -> Self {
        let checks = args.check || terraform.check == Some(true);
        // Unlike `--diff`, the `-diff` of Terraform also writes the files.
        let only_checks = checks || args.diff;
        let fails = only_checks || args.exit_non_zero_on_format;
        let action = match terraform.write {
            _ if only_checks => Action::Check,
            Some(false) => Action::Keep,
            Some(true) | None => Action::Write,
        };

        Self {
            shows_name: !args.quiet && terraform.list.unwrap_or(checks || !args.diff),
            shows_diff: args.diff || terraform.diff == Some(true),
            action,
            status: if fails { Status::Diagnostics } else { Status::Success },
        }
    }

    fn mode(self) -> FormatMode {
        if self.shows_diff {
            FormatMode::Diff
        } else if self.action == Action::Write {
            FormatMode::Write
        } else {
            FormatMode::Check
        }
    }

    /// Returns whether the output for standard input is its formatted text, and not a report.
    fn prints_text(self) -> bool {
        !self.shows_diff && self.action != Action::Check
    }
}

/// Runs the command. `arguments` is the command line without the flags of Terraform.
pub(super) fn run(args: &FmtArgs, terraform: TerraformFlags, arguments: &[OsString]) -> Status {
    let color = if terraform.no_color == Some(true) { Color::Never } else { args.files.color };
    let mut output = Output::new(color);
    let on_change = OnChange::new(args, terraform);

    let options = files::options(&args.files);
    let status = match files::open(&args.files, Paths::Requested, options, &mut output) {
        Ok(Input::Files(mut project)) => {
            let advises = output.is_terminal() && !args.quiet && on_change.action == Action::Check;
            let command = advises.then(|| command_that_formats(arguments));
            format_files(&mut project, on_change, command.as_deref(), &mut output)
        }
        Ok(Input::Stdin(project)) if on_change.prints_text() => {
            format_stdin(&project, on_change, &mut output)
        }
        Ok(Input::Stdin(project)) => {
            report(project.format_files(on_change.mode()), on_change, &mut output)
        }
        Ok(Input::Excluded(bytes)) => {
            if on_change.prints_text() {
                output.print_content(&bytes);
            }
            Status::Success
        }
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

/// Returns the command line without the flags that keep it from writing.
fn command_that_formats(arguments: &[OsString]) -> String {
    let mut words = vec!["rf".to_owned()];
    for argument in arguments.iter().skip(1).map(|argument| argument.to_string_lossy()) {
        let is_plain = argument.chars().all(|c| c.is_alphanumeric() || "-_./\\=:,".contains(c));
        match &*argument {
            "--check" | "--diff" => {}
            plain if is_plain => words.push(plain.to_owned()),
            special => words.push(format!("'{}'", special.replace('\'', r"'\''"))),
        }
    }

    words.pop_if(|last| last == "--");
    words.join(" ")
}

/// Formats or checks the files. If some are not formatted, the last line advises to run `command`.
fn format_files(
    project: &mut Project,
    on_change: OnChange,
    command: Option<&str>,
    output: &mut Output,
) -> Status {
    let status = if project.problems().is_empty() { Status::Success } else { Status::Io };
    let mut outcomes = with_progress(project, |project| project.format_files(on_change.mode()));

    if on_change.shows_diff && on_change.action == Action::Write {
        // Each file is reported once: changes by the first pass, and failures by the second.
        outcomes.retain(|outcome| matches!(outcome, Ok(FormatOutcome::Diff(_))));
        let written = project.format_files(FormatMode::Write).into_iter();
        outcomes
            .extend(written.filter(|outcome| !matches!(outcome, Ok(FormatOutcome::Changed(_)))));
    }

    let is_change = |outcome: &&FormatOutcome| {
        matches!(outcome, FormatOutcome::Changed(_) | FormatOutcome::Diff(_))
    };
    let changes = outcomes.iter().flatten().filter(is_change).count();
    let status = status.max(report(outcomes, on_change, output));
    if let Some(command) = command
        && changes > 0
    {
        output.error(&unformatted::summary(changes, command));
    }
    status
}

fn report(
    outcomes: Vec<Result<FormatOutcome, SkippedFile>>,
    on_change: OnChange,
    output: &mut Output,
) -> Status {
    let name = |output: &mut Output, path: &Path| {
        if on_change.shows_name {
            output.print(listed_name(path));
            output.print("\n");
        }
    };

    let mut status = Status::Success;
    let mut reporter = Reporter::new(Format::Text, output.error_style());
    for outcome in outcomes {
        status = status.max(match outcome {
            Ok(FormatOutcome::Changed(path)) => {
                name(output, &path);
                on_change.status
            }
            Ok(FormatOutcome::Diff(change)) => {
                name(output, &change.path);
                output.print(unified(&change, output.diff_style()));
                on_change.status
            }
            Ok(other) => report_failure(other, &mut reporter, output),
            Err(skipped) => {
                warn_of_skipped(skipped, output);
                Status::Success
            }
        });
    }
    status
}

/// Writes the formatted text to standard output.
fn format_stdin(project: &Project, on_change: OnChange, output: &mut Output) -> Status {
    let path = project.paths().next().map(Path::to_owned).unwrap_or_default();
    let text = project.text(&path);
    match project.format_files(FormatMode::Diff).pop() {
        Some(Ok(FormatOutcome::Diff(change))) => {
            output.print_content(&encode(&change.after.text));
            if on_change.status != Status::Success {
                let path = path.display();
                output.error(&format!(
                    "`--exit-non-zero-on-format` is set, and `{path}` has changed"
                ));
            }
            on_change.status
        }
        Some(Ok(failure)) => {
            let mut reporter = Reporter::new(Format::Text, output.error_style());
            report_failure(failure, &mut reporter, output)
        }
        unchanged => {
            if let Some(Err(skipped)) = unchanged {
                warn_of_skipped(skipped, output);
            }
            output.print_content(&encode(text.as_deref().unwrap_or_default()));
            Status::Success
        }
    }
}

/// Reports a skipped file. Only `rf lint` can fail on it.
fn warn_of_skipped(mut file: SkippedFile, output: &mut Output) {
    file.skip.level = file.skip.level.min(Level::Warn);
    report_skipped(&file, output);
}

fn report_failure(outcome: FormatOutcome, reporter: &mut Reporter, output: &mut Output) -> Status {
    match outcome {
        FormatOutcome::Changed(_) | FormatOutcome::Diff(_) | FormatOutcome::Skipped(..) => {
            Status::Success
        }
        FormatOutcome::NotRead(problem) => report_problems(&[problem], output),
        FormatOutcome::NotWritten(error) => {
            output.error(&error.to_string());
            Status::Io
        }
        FormatOutcome::Rejected(path, failure) => {
            output.error(&format!("cannot format `{}`: {failure}", path.display()));
            Status::Diagnostics
        }
        FormatOutcome::Invalid { path, text, errors } => {
            let path = path.display().to_string();
            let errors = errors.into_iter().map(|error| (Level::Deny, error)).collect();
            let report = FileReport::new(&path, &text.text, errors).hiding(&text.sensitive);
            output.print_error(&reporter.file(&report));
            Status::Diagnostics
        }
    }
}
