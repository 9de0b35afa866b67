//! Opening the files that the arguments of a command name.

use super::args::FileArgs;
use super::output::Output;
use super::progress::Progress;
use super::status::Status;
use crate::config::{ConfigChoice, ConfigError, FILE_NAME, Globs};
use crate::languages::FileType;
use crate::lint::Level;
use crate::lint_files::custom::CustomLint;
use crate::project::{
    Fixes, OpenError, Overrides, Problem, Project, RunOptions, SkippedFile, Stdin, Text,
    secrets_in_configuration,
};
use crate::report::unchecked::Unchecked;
use crate::report::{self, LabeledSpan};
use crate::source::text::strip_bom;
use crate::syntax::comments::without_comments;
use crate::text::quoted;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of errors in the configuration that are shown, each with its lines.
const MAX_CONFIG_ERRORS: usize = 100;

/// The input of a command.
pub(super) enum Input {
    Files(Box<Project>),
    Stdin(Box<Project>),
    /// The text of standard input, if the configuration excludes its name.
    Excluded(Vec<u8>),
    /// Standard input that could not be read, which was reported on standard error.
    Unreadable(Problem),
}

/// Returns the options that apply to all files.
pub(super) fn options(args: &FileArgs) -> RunOptions {
    let mut exclude = Globs::default();
    args.exclude.iter().for_each(|globs| exclude.append(globs.clone()));
    let overrides = Overrides {
        config: match &args.config {
            Some(path) => ConfigChoice::File(path.clone()),
            None if args.no_config => ConfigChoice::None,
            None => ConfigChoice::Nearest,
        },
        no_ignore: args.no_ignore,
        force_exclude: args.force_exclude,
        threads: args.jobs,
        ..Overrides::default()
    };
    RunOptions { overrides, exclude, checks_format: false }
}

/// What the paths on the command line are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Paths {
    /// Files and directories to process.
    Requested,
    /// The paths of a change, which can be removed and need not be HCL.
    Changed,
}

/// Opens the files or standard input. On failure, returns the exit status.
pub(super) fn open(
    args: &FileArgs,
    paths: Paths,
    options: RunOptions,
    output: &mut Output,
) -> Result<Input, Status> {
    if is_stdin(args, output)? {
        let opened = Project::open_stdin_with(args.stdin_filename.as_deref(), options);
        return match opened {
            Ok(Stdin::Project(project)) => {
                warn_of_misnamed_configs(&project, output);
                Ok(Input::Stdin(project))
            }
            Ok(Stdin::Excluded(bytes)) => Ok(Input::Excluded(bytes)),
            Err(OpenError::Read(problem)) => {
                output.error(&problem.to_string());
                Ok(Input::Unreadable(problem))
            }
            Err(error) => Err(report_open_error(&error, output)),
        };
    }

    let progress = Progress::start(0, &Arc::default());
    let opened = match paths {
        Paths::Requested => Project::open_with(&args.paths, options),
        Paths::Changed => Project::open_changed(&args.paths, options),
    };
    drop(progress);
    let project = opened.map_err(|errors| report_config_errors(&errors, output))?;
    report_problems(project.problems(), output);
    warn_of_misnamed_configs(&project, output);

    let is_empty = project.paths().next().is_none() && project.problems().is_empty();
    // The hooks pass Markdown files, whatever the configuration says about them.
    let is_from_hook = args.force_exclude
        && args.paths.iter().any(|path| FileType::of(path) == FileType::MARKDOWN);
    if is_empty && paths == Paths::Requested && !is_from_hook {
        match &args.paths[..] {
            [] => output.warning("no HCL files found in the current directory"),
            [path] => output.warning(&format!("no HCL files found in `{}`", path.display())),
            _ => output.warning("no HCL files found"),
        }
    }
    Ok(Input::Files(Box::new(project)))
}

fn warn_of_misnamed_configs(project: &Project, output: &mut Output) {
    for path in project.misnamed_configs() {
        let path = path.display();
        output.warning(&format!(
            "`{path}` has no effect: the configuration must be named `{FILE_NAME}`"
        ));
    }
}

/// Returns the custom lints of the current directory. On failure, returns the exit status.
pub(super) fn custom_lints(
    options: RunOptions,
    output: &mut Output,
) -> Result<Vec<Arc<CustomLint>>, Status> {
    Project::custom_lints_here(options).map_err(|errors| report_config_errors(&errors, output))
}

/// Runs `work` on a project, and shows a progress bar if it takes long.
pub(super) fn with_progress<T>(project: &mut Project, work: impl FnOnce(&mut Project) -> T) -> T {
    let progress = Progress::start(project.paths().count(), &project.progress());
    let result = work(project);
    drop(progress);
    result
}

/// Reports files and directories that could not be read.
pub(super) fn report_problems(problems: &[Problem], output: &mut Output) -> Status {
    for problem in problems {
        let code = problem.code().map(|code| format!(" ({code})")).unwrap_or_default();
        output.error(&format!("{problem}{code}"));
    }
    if problems.is_empty() { Status::Success } else { Status::Io }
}

/// Returns the entry in reports for a path that could not be read.
pub(super) fn unchecked(problem: &Problem, level: Level) -> Unchecked {
    Unchecked::failed(&problem.path, level, problem.to_string(), problem.code())
}

/// Reports a file that was skipped because it is not HCL 2, at the level of `skipped-file`.
pub(super) fn report_skipped(file: &SkippedFile, output: &mut Output) {
    let message = format!("skipped `{}`: {}", file.path.display(), file.skip.cause);
    match file.skip.level {
        Level::Allow => {}
        Level::Warn => output.warning(&message),
        Level::Deny => output.error(&message),
    }
}

/// Checks whether to read standard input: if the path is `-`, or if only a name for it is given.
fn is_stdin(args: &FileArgs, output: &mut Output) -> Result<bool, Status> {
    let dashes = args.paths.iter().filter(|path| *path == Path::new("-")).count();
    let named = args.stdin_filename.is_some();
    let refusal = match (dashes, args.paths.len()) {
        (0, 0) => return Ok(named),
        (1, 1) => return Ok(true),
        (0, _) if !named => return Ok(false),
        (0, _) => "`--stdin-filename` cannot be combined with paths",
        _ => "`-` (standard input) cannot be combined with other paths",
    };
    Err(output.usage_error(refusal))
}

/// Reports why a project cannot be opened.
pub(super) fn report_open_error(error: &OpenError, output: &mut Output) -> Status {
    match error {
        OpenError::Config(errors) => report_config_errors(errors, output),
        OpenError::Read(problem) => {
            output.error(&problem.to_string());
            Status::Io
        }
    }
}

pub(super) fn report_config_errors(errors: &[ConfigError], output: &mut Output) -> Status {
    for error in errors.iter().take(MAX_CONFIG_ERRORS) {
        let path = error.path.display().to_string();
        match error.span {
            Some(span) => {
                let place = LabeledSpan { path: &path, text: &error.text, span, label: "" };
                let style = output.error_style();
                let help = error.help.as_deref();
                let text = report::message_with_secrets(
                    Level::Deny,
                    &error.message,
                    Some(&place),
                    &secrets_in_configuration(&error.text),
                    help,
                    style,
                );
                output.print_error(&text);
            }
            None => output.error(&error.message),
        }
    }
    if errors.len() > MAX_CONFIG_ERRORS {
        output.note(&format!("{} more configuration errors", errors.len() - MAX_CONFIG_ERRORS));
    }
    Status::Usage
}

/// Names the files that fixes have emptied, and the fixes that were left out because they caused errors.
pub(super) fn report_leftovers(fixes: &Fixes, project: &Project, output: &mut Output) {
    let has_code = |text: &Text| !without_comments(strip_bom(&text.text)).trim().is_empty();
    for change in
        fixes.changes.iter().filter(|change| !has_code(&change.after) && has_code(&change.before))
    {
        output.note(&format!(
            "the fixes leave no code in `{}`, so you can delete it",
            change.path.display()
        ));
    }

    for (path, lints) in &fixes.undone {
        output.warning(&format!(
            "fixes for {} in `{}` were reverted because they caused new errors: {}",
            quoted(&Vec::from_iter(lints)),
            path.display(),
            Vec::from_iter(project.errors_of_reverted_fixes(path)).join("; "),
        ));
    }
}
