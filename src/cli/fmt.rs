//! `rf fmt`: formats files, or shows what would change.

use super::args::FmtArgs;
use super::diff::unified;
use super::files::{self, Input, report_other_format, report_problems, with_progress};
use super::output::Output;
use super::status::Status;
use crate::lint::Level;
use crate::project::{FormatMode, FormatOutcome, Project};
use crate::report::{FileReport, Format, Reporter};
use crate::source::raw_bytes::encode;
use std::path::Path;

/// Runs the command.
pub(super) fn run(args: &FmtArgs) -> Status {
    let mut output = Output::new(args.files.color);
    let mode = match (args.diff, args.check) {
        (true, _) => FormatMode::Diff,
        (false, true) => FormatMode::Check,
        (false, false) => FormatMode::Write,
    };
    let status = match files::open(&args.files, files::overrides(&args.files), &mut output) {
        Ok(Input::Files(mut project)) => {
            let status = if project.problems().is_empty() { Status::Success } else { Status::Io };
            status.max(format(&mut project, mode, args, &mut output))
        }
        Ok(Input::Stdin(mut project)) if mode != FormatMode::Write => {
            format(&mut project, mode, args, &mut output)
        }
        Ok(Input::Stdin(project)) => format_stdin(&project, &mut output),
        Ok(Input::Excluded(bytes)) => {
            if mode == FormatMode::Write {
                output.print(bytes);
            }
            Status::Success
        }
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

fn format(project: &mut Project, mode: FormatMode, args: &FmtArgs, output: &mut Output) -> Status {
    let outcomes = with_progress(project, |project| project.format(mode));
    let shows_names = !args.quiet && (args.check || !args.diff);
    let name = |output: &mut Output, path: &Path| {
        if shows_names {
            output.print(path.as_os_str().as_encoded_bytes());
            output.print("\n");
        }
    };
    let mut status = Status::Success;
    let mut reporter = Reporter::new(Format::Text, output.error_style());
    for outcome in outcomes {
        status = status.max(match outcome {
            FormatOutcome::Changed(path) => {
                name(output, &path);
                if mode == FormatMode::Write { Status::Success } else { Status::Diagnostics }
            }
            FormatOutcome::Diff(change) => {
                name(output, &change.path);
                output.print(unified(&change, output.style));
                Status::Diagnostics
            }
            other => report_failure(other, &mut reporter, output),
        });
    }
    status
}

/// Writes the formatted text to standard output.
fn format_stdin(project: &Project, output: &mut Output) -> Status {
    let path = project.paths().next().map(Path::to_owned).unwrap_or_default();
    let text = project.text(&path);
    match project.format(FormatMode::Diff).pop() {
        Some(FormatOutcome::Diff(change)) => {
            output.print(encode(&change.after.text));
            Status::Success
        }
        Some(failure) => {
            let mut reporter = Reporter::new(Format::Text, output.error_style());
            report_failure(failure, &mut reporter, output)
        }
        None => {
            output.print(encode(text.as_deref().unwrap_or_default()));
            Status::Success
        }
    }
}

fn report_failure(outcome: FormatOutcome, reporter: &mut Reporter, output: &mut Output) -> Status {
    match outcome {
        FormatOutcome::Changed(_) | FormatOutcome::Diff(_) => Status::Success,
        FormatOutcome::NotRead(problem) => report_problems(&[problem], output),
        FormatOutcome::NotWritten(error) => {
            output.error(&error.to_string());
            Status::Io
        }
        FormatOutcome::Skipped(path, format) => {
            report_other_format(&path, format, output);
            Status::Success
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
