//! `rf lint` and `rf check`: turns the flags into a project and a report.

mod args;
mod causes;
mod limits;
mod report;

pub(super) use args::LintArgs;

use super::files::{self, Input, Paths};
use super::output::Output;
use super::reports::Reports;
use super::status::Status;
use super::{checkout, settings, tflint};
use crate::lint::{Level, Selection, known_names};
use crate::project::{LintOverrides, RunOptions};
use crate::suggest::{did_you_mean, similar_name};
use args::levels_in_order;
use clap::ArgMatches;
use report::Report;
use std::path::PathBuf;

/// What to do with fixes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    /// Only report them.
    Report,
    /// Write the fixed files.
    Write,
    /// Print the fixed text to standard output.
    Print,
    /// Print the changes as a diff.
    Diff,
}

impl Mode {
    /// Checks whether standard output is the fixed text or a patch. Diagnostics then go to standard error.
    const fn owns_standard_output(self) -> bool {
        matches!(self, Self::Print | Self::Diff)
    }
}

/// Runs the command. `matches` has the order of its flags. `rf check` also `checks_format`.
pub(super) fn run(args: &LintArgs, matches: &ArgMatches, checks_format: bool) -> Status {
    let levels = levels_in_order(matches);
    let mut output = Output::new(args.files.color);
    let status = options(args, levels, checks_format, &mut output).and_then(|options| {
        if let Some(path) = &args.show_settings {
            return settings::show(path, options, &mut output);
        }

        let environment =
            args.environment.environment(matches).map_err(|error| output.usage_error(&error))?;
        let mut input = open(args, options, &mut output)?;
        if let (Some(environment), Input::Files(project) | Input::Stdin(project)) =
            (environment, &mut input)
        {
            project.set_environment(environment);
        }
        Ok(lint(args, input, &mut output))
    });
    output.finish(status.unwrap_or_else(|status| status))
}

fn options(
    args: &LintArgs,
    levels: Vec<(String, Level)>,
    checks_format: bool,
    output: &mut Output,
) -> Result<RunOptions, Status> {
    let mut options = RunOptions { checks_format, ..files::options(&args.files) };
    options.overrides.lints =
        LintOverrides::with_custom(levels, args.select.clone(), args.ignore.clone())
            .map_err(|error| output.usage_error(&error.to_string()))?;
    options.overrides.schema.clone_from(&args.schema);
    options.overrides.strict_schemas = args.strict_schemas;
    Ok(options)
}

/// Reports the first name on the command line that neither a built-in lint nor a custom one has.
fn check_names(args: &LintArgs, input: &Input, output: &mut Output) -> Result<(), Status> {
    let selected = args.select.iter().chain(&args.ignore).filter(|name| !Selection::is_known(name));
    let leveled = args.allow.iter().chain(&args.warn).chain(&args.deny);
    let mut others = selected
        .chain(leveled.filter(|name| *name != "warnings" && !Selection::is_known(name)))
        .peekable();
    if others.peek().is_none() {
        return Ok(());
    }

    let mut custom = files::custom_lints(files::options(&args.files), output)?;
    if let Input::Files(project) | Input::Stdin(project) = input {
        custom.extend(project.custom_lints());
    }
    let Some(name) = others.find(|name| custom.iter().all(|lint| lint.name != *name)) else {
        return Ok(());
    };

    let known = known_names().chain(custom.iter().map(|lint| lint.name));
    let known: Vec<&str> = known.filter(|known| known != name).collect();
    let help = similar_name(name, &known)
        .map_or("run `rf lints` to list all of them".to_owned(), did_you_mean);
    Err(output.usage_error(&format!("unknown lint or group `{name}`; {help}")))
}

fn open(args: &LintArgs, options: RunOptions, output: &mut Output) -> Result<Input, Status> {
    let paths = if args.affected { Paths::Changed } else { Paths::Requested };
    let input = files::open(&args.files, paths, options, output)?;
    check_names(args, &input, output)?;
    let mut input = args.providers.apply(input, output)?;

    if args.write_baseline && !matches!(input, Input::Files(_)) {
        return Err(output.usage_error("`--write-baseline` cannot be combined with standard input"));
    }
    if !args.no_baseline
        && let Input::Files(project) | Input::Stdin(project) = &mut input
    {
        if args.write_baseline {
            project.read_or_start_baselines();
        } else {
            project.read_baselines();
        }
        if let Some(error) = project.baseline_errors().first() {
            return Err(output.usage_error(error));
        }
    }

    let uses_nearest = args.files.config.is_none() && !args.files.no_config;
    if uses_nearest
        && let Input::Files(project) = &input
        && let Some(path) = tflint::only_config(project)
    {
        output.note(&tflint::not_used(&path));
    }
    Ok(input)
}

fn lint(args: &LintArgs, input: Input, output: &mut Output) -> Status {
    let mut unreadable = None;
    let (mode, mut project) = match input {
        Input::Unreadable(problem) => {
            unreadable = Some(files::unchecked(&problem, Level::Deny));
            (if args.fix { Mode::Print } else { Mode::Report }, None)
        }
        Input::Excluded(bytes) => {
            if args.fix && !args.diff {
                output.print_content(&bytes);
            }
            (Mode::Report, None)
        }
        Input::Files(project) if args.fix => (Mode::Write, Some(project)),
        Input::Stdin(project) if args.fix => (Mode::Print, Some(project)),
        Input::Files(project) | Input::Stdin(project) => (Mode::Report, Some(project)),
    };
    let mode = if args.diff { Mode::Diff } else { mode };

    let paths = || project.iter().flat_map(|project| project.paths());
    let formats = args.report.iter().map(|report| report.format).chain([args.format]);
    let root =
        checkout::root(formats, paths().chain(args.files.paths.iter().map(PathBuf::as_path)));
    let custom = project.as_ref().map(|project| project.custom_lints()).unwrap_or_default();
    let mut report = match Reports::begin(&args.report, paths(), &root, &custom, output) {
        Ok(files) => Report::new(args, mode, files, root, output),
        Err(status) => return status,
    };
    report.begin(&custom, output);

    let mut status = Status::Success;
    if let Some(file) = unreadable {
        report.unchecked(&file, output);
        status = Status::Io;
    }
    if let Some(project) = &mut project {
        if mode == Mode::Report && !args.affected {
            project.expect_no_changes();
        }
        status = report.project(project, args, output);
    }

    let status = status.max(report.end(args, output));
    if let Some(project) = project {
        project.close();
    }
    status
}
