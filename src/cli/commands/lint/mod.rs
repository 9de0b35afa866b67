//! `rf lint` and `rf check`: turns the flags into a project and a report.

mod advice;
mod args;
mod checkout;
mod limits;
mod project_run;
mod report;
mod report_files;
mod settings;
mod statistics;
mod summary;

pub(crate) use args::LintArgs;

use super::format_command::format_advice;
use crate::cli::files;
use crate::cli::files::{CommandInput, PathMeaning};
use crate::cli::output::CommandOutput;
use crate::cli::output::problems::{report_config_errors, unreadable_entry, unused_tflint_config};
use crate::cli::status::Status;
use crate::diagnostic::Level;
use crate::diagnostic::lint_aliases::suggest_lint;
use crate::diagnostic::omission::OmissionKind;
use crate::lint::{LintOverrides, MISTAKES, Selection, known_names};
use crate::project::{Overrides, Project};
use crate::report::format_advice::{FormatAdvice, SuggestedFiles};
use crate::report::unformatted;
use crate::suggest::did_you_mean;
use crate::text::PathText;
use args::levels_in_order;
use clap::{ArgMatches, ValueEnum};
use project_run::ProjectRun;
use report::LintReport;
use std::path::Path;

/// The commands that take [`LintArgs`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LintCommand {
    Lint,
    /// Also reports the files that are not formatted.
    Check {
        canonical: bool,
    },
}

/// What to do with fixes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FixMode {
    /// Only report them.
    Report,
    /// Write the fixed files.
    Write,
    /// Print the fixed text to standard output.
    Print,
    /// Print the changes as a diff.
    Diff,
}

impl FixMode {
    const fn new(args: &LintArgs, input: &CommandInput) -> Self {
        if args.diff {
            return Self::Diff;
        }
        if !args.fix {
            return Self::Report;
        }
        match input {
            CommandInput::Files(_) => Self::Write,
            CommandInput::Stdin(_) | CommandInput::Unreadable(_) => Self::Print,
            CommandInput::Excluded(_) => Self::Report,
        }
    }

    /// Checks whether standard output is the fixed text or a patch. Diagnostics then go to standard error.
    const fn owns_standard_output(self) -> bool {
        matches!(self, Self::Print | Self::Diff)
    }
}

/// Runs the command. `matches` has the order of its flags.
pub(crate) fn run(command: LintCommand, args: &LintArgs, matches: &ArgMatches) -> Status {
    let mut output = CommandOutput::new(args.files.color);
    let (Ok(status) | Err(status)) = try_run(command, args, matches, &mut output);
    output.finish(status)
}

fn try_run(
    command: LintCommand,
    args: &LintArgs,
    matches: &ArgMatches,
    output: &mut CommandOutput,
) -> Result<Status, Status> {
    let mut options = files::options(&args.files);
    if let LintCommand::Check { canonical } = command {
        options.checks_format = true;
        options.canonical = canonical;
        options.format_advice = advice_of_check(args, canonical);
    }
    options.ignores_baseline = args.no_baseline;
    options.source_map.clone_from(&args.source_map);
    options.schema.clone_from(&args.schema);
    options.strict_schemas = args.strict_schemas;
    files::check_schema_flag(args.schema.as_deref(), output)?;

    // A checkout that has failed in CI must not pass as a run without problems.
    if let Some(entry) = args.source_map.iter().find(|entry| !entry.directory.is_dir()) {
        let directory = entry.directory.with_slashes();
        return Err(
            output.usage_error(&format!("`--source-map`: `{directory}` is not a directory"))
        );
    }

    let levels = levels_in_order(matches);
    options.lints = LintOverrides::new(levels, args.select.clone(), args.ignore.clone())
        .map_err(|error| output.usage_error(&error.to_string()))?;

    if let Some(path) = &args.show_settings {
        return Ok(settings::show(path, options, output));
    }

    let environment =
        args.environment.to_environment(matches).map_err(|error| output.usage_error(&error))?;
    let mut input = open(args, options, output)?;
    suggest_equals_sign(args, output);
    if command != LintCommand::Lint {
        files::check_attribute_order(&input, output);
    }
    if let Some(environment) = environment
        && let Some(project) = input.project_mut()
    {
        project.set_environment(environment);
    }

    lint(args, input, output)
}

/// Returns what `rf check` suggests for an unformatted file.
fn advice_of_check(args: &LintArgs, canonical: bool) -> FormatAdvice {
    let mut advice = format_advice(&args.files, canonical, args.schema.as_deref(), "with `--fix`");
    advice.has_lint_flags =
        [&args.select, &args.ignore, &args.allow].iter().any(|names| !names.is_empty());

    if args.fix && !args.diff {
        advice.files = SuggestedFiles::None;
    } else if args.affected {
        advice.files = SuggestedFiles::OneByOne;
    } else if let SuggestedFiles::Arguments(arguments) = &mut advice.files
        && args.files.paths == [Path::new(".")]
    {
        // This is the default, so both spellings get the same report.
        arguments.pop();
    }
    advice
}

/// Opens the input, with the schemas of its providers and its baselines.
fn open(
    args: &LintArgs,
    options: Overrides,
    output: &mut CommandOutput,
) -> Result<CommandInput, Status> {
    let meaning = if args.affected { PathMeaning::Changed } else { PathMeaning::Requested };
    let mut input = files::open(&args.files, meaning, options, output)?;
    check_lint_names(args, input.project(), output)?;
    args.providers.apply(&mut input, output)?;

    if let Some((_, flag)) = args.baseline_edit()
        && !matches!(input, CommandInput::Files(_))
    {
        return Err(output.usage_error(&format!("`{flag}` cannot be combined with standard input")));
    }
    if !args.no_baseline
        && let Some(project) = input.project_mut()
    {
        read_baselines(args, project, output)?;
    }

    // The note is for the first runs. A hook or a baseline shows that `rf` is set up already.
    let uses_nearest_config = args.files.config.file().is_none() && !args.files.no_config;
    if uses_nearest_config
        && !args.affected
        && let CommandInput::Files(project) = &input
        && !project.has_baseline()
        && let Some(path) = project.unreplaced_tflint_config()
    {
        output.note(&unused_tflint_config(&path));
    }
    Ok(input)
}

/// Reports the first name on the command line that neither a built-in lint nor a custom lint has.
fn check_lint_names(
    args: &LintArgs,
    project: Option<&Project>,
    output: &mut CommandOutput,
) -> Result<(), Status> {
    let mut unknown_names: Vec<&str> =
        args.lint_names().filter(|name| !Selection::is_known(name)).collect();
    if unknown_names.is_empty() {
        return Ok(());
    }

    let mut custom_lints = Project::open_configuration(files::options(&args.files))
        .map_err(|errors| report_config_errors(&errors, output))?
        .custom_lints_here();
    if let Some(project) = project {
        custom_lints.extend(project.custom_lints());
    }
    let custom_names: Vec<&str> = custom_lints.iter().map(|lint| lint.name).collect();

    unknown_names.retain(|name| !custom_names.contains(name));
    let Some(&name) = unknown_names.first() else { return Ok(()) };

    if name == MISTAKES {
        return Err(output.usage_error(
            "`mistakes` cannot be selected or ignored; pass `-D mistakes` or `-A mistakes` to set its level",
        ));
    }

    // `--select warnings` is unknown, although `-D warnings` is valid.
    let mut candidates: Vec<&str> = known_names().filter(|candidate| *candidate != name).collect();
    candidates.extend(custom_names);
    let help = match suggest_lint(name, &candidates) {
        _ if name == unformatted::NAME => "it is not a lint; run `rf fmt --check`".to_owned(),
        Some(suggestion) => did_you_mean(suggestion),
        None => "run `rf lints` to list all of them".to_owned(),
    };
    Err(output.usage_error(&format!("unknown lint or group `{name}`; {help}")))
}

fn read_baselines(
    args: &LintArgs,
    project: &mut Project,
    output: &mut CommandOutput,
) -> Result<(), Status> {
    if args.write_baseline {
        project.read_or_start_baselines();
    } else {
        project.read_baselines();
    }

    match project.baseline_errors().first() {
        Some(error) => Err(output.usage_error(error)),
        None => Ok(()),
    }
}

/// Checks and fixes the input, and writes all reports.
fn lint(
    args: &LintArgs,
    mut input: CommandInput,
    output: &mut CommandOutput,
) -> Result<Status, Status> {
    // The fixed text of excluded input is the text itself.
    if let CommandInput::Excluded(bytes) = &input
        && args.fix
        && !args.diff
    {
        output.print_content(bytes);
    }

    let mode = FixMode::new(args, &input);
    let mut report = LintReport::begin(args, mode, input.project(), output)?;
    let status = match &mut input {
        CommandInput::Files(project) | CommandInput::Stdin(project) => {
            ProjectRun { args, mode, project, report: &mut report, output }.run()
        }
        CommandInput::Unreadable(problem) => {
            report.add_unchecked(&unreadable_entry(problem, Level::Deny), output);
            Status::Io
        }
        CommandInput::Excluded(_) => Status::Success,
    };
    let status = report.end(status, output);

    // The program is about to end, which frees the memory much faster.
    if let CommandInput::Files(project) = input
        && project.is_large()
    {
        std::mem::forget(project);
    }
    Ok(status)
}

/// Explains why the kinds in `--deny-unchecked module-call` were reported as a missing path.
fn suggest_equals_sign(args: &LintArgs, output: &mut CommandOutput) {
    if !matches!(args.deny_unchecked.as_deref(), Some([])) {
        return;
    }

    let missing_paths = args.files.paths.iter().filter(|path| !path.exists());
    let is_kind = |name| OmissionKind::from_str(name, false).is_ok();
    for kinds in missing_paths.filter_map(|path| path.to_str()) {
        if kinds.split(',').all(is_kind) {
            output.help(&format!("write `--deny-unchecked={kinds}`, with `=`"));
        }
    }
}
