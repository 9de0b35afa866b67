//! The messages that several commands print about their files and configurations.

use super::CommandOutput;
use crate::cli::status::Status;
use crate::config::ConfigError;
use crate::diagnostic::Level;
use crate::diagnostic::omission::SkipCause;
use crate::project::{Fixes, OpenError, Problem, Project, SkippedFile, secrets_in_configuration};
use crate::report::unchecked::UncheckedFile;
use crate::report::{self, LabeledSpan};
use crate::source::file_types::FileType;
use crate::text::{PathText, counted};
use std::path::Path;

/// Maximum number of errors in the configuration that are shown, each with its lines.
const MAX_CONFIG_ERRORS: usize = 100;

/// Maximum number of files that cannot be read or parsed, and still look like accidents.
const FEW_BROKEN_FILES: usize = 3;

/// Reports why a project cannot be opened.
pub(crate) fn report_open_error(error: &OpenError, output: &mut CommandOutput) -> Status {
    match error {
        OpenError::Config(errors) => report_config_errors(errors, output),
        OpenError::Read(problem) => {
            output.error(&problem.to_string());
            Status::Io
        }
    }
}

pub(crate) fn report_config_errors(errors: &[ConfigError], output: &mut CommandOutput) -> Status {
    for error in errors.iter().take(MAX_CONFIG_ERRORS) {
        report_config_error(error, Level::Deny, output);
    }
    if errors.len() > MAX_CONFIG_ERRORS {
        output.note(&format!("{} more configuration errors", errors.len() - MAX_CONFIG_ERRORS));
    }
    Status::Usage
}

pub(crate) fn report_config_warnings(warnings: &[ConfigError], output: &mut CommandOutput) {
    for warning in warnings.iter().take(MAX_CONFIG_ERRORS) {
        report_config_error(warning, Level::Warn, output);
    }
}

fn report_config_error(error: &ConfigError, level: Level, output: &mut CommandOutput) {
    let Some(span) = error.span else {
        match level {
            Level::Warn => output.warning(&error.message),
            _ => output.error(&error.message),
        }
        return;
    };

    let path = error.path.with_slashes();
    let excerpt = LabeledSpan { path: &path, text: &error.text, span, label: "" };
    let text = report::message_with_secrets(
        level,
        &error.message,
        Some(&excerpt),
        &secrets_in_configuration(&error.text),
        error.help.as_deref(),
        output.error_style(),
    );
    output.print_error(&text);
}

/// Reports files and directories that could not be read.
pub(crate) fn report_problems(problems: &[Problem], output: &mut CommandOutput) -> Status {
    for problem in problems {
        output.error(&describe_problem(problem));
    }
    if problems.is_empty() { Status::Success } else { Status::Io }
}

/// Reports unreadable files that are only needed to check other files. They don't fail the run.
pub(crate) fn warn_of_problems(problems: &[Problem], output: &mut CommandOutput) {
    for problem in problems {
        output.warning(&describe_problem(problem));
    }
}

fn describe_problem(problem: &Problem) -> String {
    match problem.code() {
        Some(code) => format!("{problem} ({code})"),
        None => problem.to_string(),
    }
}

/// Names the setting that skips files, if many of them make a run fail. Some repositories keep fragments and broken
/// symlinks on purpose.
pub(crate) fn suggest_exclusion(broken_files: usize, output: &mut CommandOutput) {
    if broken_files > FEW_BROKEN_FILES {
        let files = counted(broken_files, "file");
        output.help(&format!(
            "{files} cannot be read or parsed; to skip files, add them to `exclude` in `rf-lint.toml`"
        ));
    }
}

/// Returns the entry in reports for a path that could not be read.
pub(crate) fn unreadable_entry(problem: &Problem, level: Level) -> UncheckedFile {
    UncheckedFile::failed(&problem.path, level, problem.to_string(), problem.code())
}

/// Reports a file that was skipped because it is not HCL 2, at the level of `skipped-file`.
pub(crate) fn report_skipped(file: &SkippedFile, output: &mut CommandOutput) {
    let (path, cause) = (file.path.with_slashes(), file.skip.cause);
    let is_markdown = FileType::of(&file.path) == FileType::MARKDOWN;
    let message = if cause == SkipCause::Unrelated && is_markdown {
        format!("skipped `{path}`: to include its examples, set `markdown = true` under `[files]`")
    } else {
        format!("skipped `{path}`: {}", file.reason())
    };

    match file.skip.level {
        Level::Allow => {}
        Level::Warn => output.warning(&message),
        Level::Deny | Level::Forbid => output.error(&message),
    }
}

/// Like [`report_skipped`], for a command that doesn't fail on skipped files.
pub(crate) fn warn_of_skipped(mut file: SkippedFile, output: &mut CommandOutput) {
    file.skip.level = file.skip.level.min(Level::Warn);
    report_skipped(&file, output);
}

/// Names the files that fixes have emptied, and the fixes that were left out because they caused errors.
pub(crate) fn report_leftovers(fixes: &Fixes, project: &Project, output: &mut CommandOutput) {
    for path in fixes.emptied_files() {
        let path = path.with_slashes();
        output.note(&format!("the fixes leave no code in `{path}`, so you can delete it"));
    }

    for line in project.describe_reverted_fixes(fixes) {
        output.warning(&line);
    }
}

/// Returns the message that the configuration of `tflint` at `path` is ignored.
pub(crate) fn unused_tflint_config(path: &Path) -> String {
    let is_in_current_directory = path.parent() == Some(Path::new(""));
    let location = if is_in_current_directory { "" } else { " in its directory" };
    format!("`{}` is not used; run `rf init`{location} to convert it", path.with_slashes())
}
