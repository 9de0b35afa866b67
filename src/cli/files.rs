//! Opening the files that the arguments of a command name.

use super::args::FileArgs;
use super::output::CommandOutput;
use super::output::problems::{
    report_config_errors, report_config_warnings, report_open_error, report_problems,
    unused_tflint_config,
};
use super::output::progress::Progress;
use super::status::Status;
use crate::config::{ConfigChoice, ConfigFlags, FILE_NAME, Globs};
use crate::diagnostic::omission::SkipCause;
use crate::project::catalog::CustomLint;
use crate::project::{OpenError, Overrides, Problem, Project, Stdin, UncheckedReason};
use crate::quoting::quote_for_shell;
use crate::source::file_types::FileType;
use crate::source::is_url;
use crate::text::{PathText, listed};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The input of a command.
pub(super) enum CommandInput {
    Files(Box<Project>),
    Stdin(Box<Project>),
    /// The text of standard input, if the configuration excludes its name.
    Excluded(Vec<u8>),
    /// Standard input that could not be read, which was reported on standard error.
    Unreadable(Problem),
}

impl CommandInput {
    pub(super) fn project(&self) -> Option<&Project> {
        match self {
            Self::Files(project) | Self::Stdin(project) => Some(project),
            Self::Excluded(_) | Self::Unreadable(_) => None,
        }
    }

    pub(super) fn project_mut(&mut self) -> Option<&mut Project> {
        match self {
            Self::Files(project) | Self::Stdin(project) => Some(project),
            Self::Excluded(_) | Self::Unreadable(_) => None,
        }
    }

    /// Returns the exit status of a command that only fails if it cannot read its input.
    pub(super) fn read_status(&self) -> Status {
        match self {
            Self::Files(project) | Self::Stdin(project) if project.problems().is_empty() => {
                Status::Success
            }
            Self::Excluded(_) => Status::Success,
            Self::Files(_) | Self::Stdin(_) | Self::Unreadable(_) => Status::Io,
        }
    }
}

/// What the paths on the command line are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PathMeaning {
    /// Files and directories to process.
    Requested,
    /// The paths of a change, which can be removed and need not be HCL.
    Changed,
}

/// Returns the options that apply to all files.
pub(super) fn options(args: &FileArgs) -> Overrides {
    let mut exclude = Globs::default();
    for globs in &args.exclude {
        exclude.append(globs.clone());
    }

    let config = if args.no_config { ConfigChoice::None } else { args.config.choice() };
    Overrides {
        config,
        config_flags: ConfigFlags { exclude, settings: args.config.settings() },
        no_ignore: args.no_ignore,
        force_exclude: args.force_exclude,
        threads: args.jobs.threads,
        ..Overrides::default()
    }
}

/// Rejects a `--schema` that names no file. Each checked file would otherwise be blamed for it.
pub(super) fn check_schema_flag(
    schema: Option<&Path>,
    output: &mut CommandOutput,
) -> Result<(), Status> {
    let is_missing =
        |path: &&Path| !is_url(&path.to_string_lossy()) && (path.is_dir() || !path.exists());
    match schema.filter(is_missing) {
        Some(path) => {
            Err(output.usage_error(&format!("`--schema`: `{}` is not a file", path.with_slashes())))
        }
        None => Ok(()),
    }
}

/// Opens the files or standard input. On failure, returns the exit status.
pub(super) fn open(
    args: &FileArgs,
    meaning: PathMeaning,
    options: Overrides,
    output: &mut CommandOutput,
) -> Result<CommandInput, Status> {
    if reads_stdin(args).map_err(|error| output.usage_error(error))? {
        return open_stdin(args, options, output);
    }

    if meaning == PathMeaning::Changed {
        reject_joined_paths(&args.paths, output)?;
    }

    let progress = Progress::for_search();
    let opened = match meaning {
        PathMeaning::Requested => Project::open(&args.paths, options),
        PathMeaning::Changed => Project::open_changed(&args.paths, options),
    };
    drop(progress);

    let mut project = opened.map_err(|errors| {
        let status = report_config_errors(&errors, output);
        note_misused_config_flag(args, output);
        status
    })?;
    project.expect_one_command();

    report_problems(project.problems(), output);
    warn_of_ineffective_settings(&project, output);
    if meaning == PathMeaning::Requested {
        warn_if_empty(&project, args, output);
    } else {
        warn_of_mistaken_deletions(&project, args, output);
    }
    Ok(CommandInput::Files(Box::new(project)))
}

/// Opens `paths` for a command that doesn't take the usual flags for files. On failure, returns the exit status.
pub(super) fn open_paths(
    paths: &[PathBuf],
    options: Overrides,
    output: &mut CommandOutput,
) -> Result<Project, Status> {
    let project =
        Project::open(paths, options).map_err(|errors| report_config_errors(&errors, output))?;
    report_config_warnings(&project.config_warnings(), output);
    Ok(project)
}

/// Explains the errors that result if `--config` is given a configuration of `tflint`, or a key without a value.
fn note_misused_config_flag(args: &FileArgs, output: &mut CommandOutput) {
    let Some(path) = args.config.file() else { return };
    let may_be_key = path.parent() == Some(Path::new(""))
        && path.extension().is_none_or(|extension| extension != "toml")
        && !path.exists();

    if path.file_stem().is_some_and(|stem| stem == ".tflint") {
        output
            .note(&format!("`--config` takes an `{FILE_NAME}`, so {}", unused_tflint_config(path)));
    } else if may_be_key {
        let key = quote_for_shell(&path.with_slashes());
        output.note(&format!("if this is a setting, give it a value: `--config {key}=VALUE`"));
    }
}

/// Checks whether to read standard input: if the path is `-`, or if only a name for it is given. Fails if there are
/// other paths too.
pub(super) fn reads_stdin(args: &FileArgs) -> Result<bool, &'static str> {
    if args.paths.iter().any(|path| path == Path::new("-")) {
        if args.paths.len() > 1 {
            return Err("`-` (standard input) cannot be combined with other paths");
        }
        return Ok(true);
    }

    if args.stdin_filename.is_some() {
        if !args.paths.is_empty() {
            return Err("`--stdin-filename` cannot be combined with paths");
        }
        return Ok(true);
    }
    Ok(false)
}

fn open_stdin(
    args: &FileArgs,
    options: Overrides,
    output: &mut CommandOutput,
) -> Result<CommandInput, Status> {
    match Project::open_stdin(args.stdin_filename.as_deref(), options) {
        Ok(Stdin::Project(project)) => {
            warn_of_ineffective_settings(&project, output);
            Ok(CommandInput::Stdin(project))
        }
        Ok(Stdin::Excluded(bytes)) => Ok(CommandInput::Excluded(bytes)),
        Err(OpenError::Read(problem)) => {
            output.error(&problem.to_string());
            Ok(CommandInput::Unreadable(problem))
        }
        Err(error) => Err(report_open_error(&error, output)),
    }
}

/// Prints warnings that never affect the exit code.
fn warn_of_ineffective_settings(project: &Project, output: &mut CommandOutput) {
    report_config_warnings(&project.config_warnings(), output);

    for path in project.misnamed_configs() {
        let path = path.with_slashes();
        output.warning(&format!(
            "`{path}` has no effect: the configuration must be named `{FILE_NAME}`"
        ));
    }

    for path in project.configs_with_unused_line_width() {
        let path = path.with_slashes();
        output.note(&format!("`line-width` in `{path}` has no effect without `style = \"full\"`"));
    }

    for exclude in project.misleading_excludes() {
        output.warning(&exclude.message());
        output.help(&exclude.help());
    }
}

/// Points out what has no effect in `attribute-order`. Only commands with `--canonical` can know that.
pub(super) fn check_attribute_order(input: &CommandInput, output: &mut CommandOutput) {
    let Some(project) = input.project() else { return };

    if project.has_unused_attribute_order() {
        output.note("`attribute-order` has no effect without `canonical = true` or `--canonical`");
    }
    for entry in project.ineffective_orders() {
        output.warning(&entry.to_string());
    }
}

/// Warns if the requested paths have no HCL files, and no error has explained that.
fn warn_if_empty(project: &Project, args: &FileArgs, output: &mut CommandOutput) {
    if project.paths().next().is_some() || !project.problems().is_empty() {
        return;
    }

    // The hooks pass Markdown files, whatever the configuration says about them.
    let is_from_hook = args.force_exclude
        && args.paths.iter().any(|path| FileType::of(path) == FileType::MARKDOWN);
    if is_from_hook {
        return;
    }

    let location = match &args.paths[..] {
        [] => " in the current directory".to_owned(),
        [path] => format!(" in `{}`", path.with_slashes()),
        _ => String::new(),
    };

    // An excluded directory isn't searched, so it may have no HCL files either.
    let reasons: Vec<_> = project.why_empty().collect();
    let describe = |reason: &UncheckedReason| match reason {
        UncheckedReason::DisabledLanguage => "files whose language is not in `languages`",
        UncheckedReason::Ignored => "files that `.gitignore` or another ignore file matches",
        UncheckedReason::Skipped(SkipCause::NotRootform) => "`*.rf` files without a Rootform block",
        UncheckedReason::Worktree => "linked Git worktrees",
        _ => "excluded paths",
    };
    let exception = match reasons.iter().map(describe).collect::<Vec<_>>().as_slice() {
        [] => String::new(),
        exceptions => format!(", apart from {}", exceptions.join(" and ")),
    };

    output.warning(&format!("no HCL files found{location}{exception}"));
    if reasons.contains(&UncheckedReason::Ignored) {
        output.help("pass `--no-ignore` to include the ignored files");
    } else if reasons.contains(&UncheckedReason::Worktree) {
        output.help("pass the path of a worktree to include its files");
    }
    if reasons.contains(&UncheckedReason::Skipped(SkipCause::NotRootform)) {
        output.help("other programs also use `*.rf`; rename plain HCL files to `*.hcl`");
    }
}

/// Warns about changed paths that are treated as deleted, although they were probably just passed the wrong way.
fn warn_of_mistaken_deletions(project: &Project, args: &FileArgs, output: &mut CommandOutput) {
    if let Some(path) = args.paths.iter().find(|path| project.starts_at_repository_root(path)) {
        let path = path.with_slashes();
        output.warning(&format!(
            "`{path}` does not exist here; the path looks relative to the repository root"
        ));
        output.help("run `rf` in the repository root, or pass `--relative` to `git diff`");
    }
}

/// Rejects a list of changed paths in one argument. It would pass as a deleted file without any check.
fn reject_joined_paths(paths: &[PathBuf], output: &mut CommandOutput) -> Result<(), Status> {
    let Some(parts) = paths.iter().find_map(|path| split_joined_paths(path)) else { return Ok(()) };

    let status = output.usage_error(&format!(
        "expected one path per argument, found a list with {}",
        listed(&parts, "and")
    ));
    output.help("pass each path as its own argument, without quotes around `$(git diff …)`");
    Err(status)
}

/// What can be between the paths of a list on one line, including a list in JSON.
const LIST_PUNCTUATION: [char; 8] = [' ', '\t', ',', ';', '"', '\'', '[', ']'];

/// Returns the paths in an argument like `"$(git diff --name-only)"`, unless it's a single path.
fn split_joined_paths(argument: &Path) -> Option<Vec<&str>> {
    let text = argument.to_str()?;
    let has_lines = text.contains(['\n', '\r']);
    let separators: &[char] = if has_lines { &['\n', '\r'] } else { &LIST_PUNCTUATION };
    if !text.contains(separators) || argument.exists() {
        return None;
    }

    let parts: Vec<&str> = text.split(separators).filter(|part| !part.is_empty()).collect();
    let is_list = !parts.is_empty() && (has_lines || are_separate_paths(&parts));
    is_list.then_some(parts)
}

/// Checks whether the `words` of a missing path are paths themselves, unlike those of `copy of main.tf`.
fn are_separate_paths(words: &[&str]) -> bool {
    let paths = || words.iter().map(Path::new);
    let continues_after_file = words.len() > 1 && Path::new(words[0]).is_file();
    if continues_after_file || paths().filter(|path| path.exists()).count() > 1 {
        return true;
    }

    // The list can include deleted files, which only their extensions identify. An existing directory is no evidence,
    // because a deleted `prod copy/main.tf` starts with one.
    if paths().any(Path::is_file) {
        return paths().all(|path| path.exists() || has_file_extension(path));
    }
    let is_hcl = |path: &Path| FileType::recognize(path).is_some();
    words.len() > 1 && paths().any(is_hcl) && paths().all(has_file_extension)
}

/// Checks for an extension that starts with a letter, unlike the end of a version like `v1.2`.
fn has_file_extension(path: &Path) -> bool {
    let first_byte = path.extension().and_then(|extension| extension.as_encoded_bytes().first());
    first_byte.is_some_and(u8::is_ascii_alphabetic)
}

/// Returns the custom lints of the current directory. On failure, returns the exit status.
pub(super) fn custom_lints(output: &mut CommandOutput) -> Result<Vec<Arc<CustomLint>>, Status> {
    let project = Project::open_configuration(Overrides::default())
        .map_err(|errors| report_config_errors(&errors, output))?;
    report_config_warnings(&project.config_warnings(), output);
    Ok(project.custom_lints_here())
}
