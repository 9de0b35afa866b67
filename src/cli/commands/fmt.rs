//! `rf fmt`: formats files, or shows what would change.

use super::format_command::format_advice;
use super::formatted_files::print_formatted_files;
use crate::cli::args::terraform_flags::TerraformFlags;
use crate::cli::args::{Color, FmtArgs};
use crate::cli::files;
use crate::cli::files::{CommandInput, PathMeaning};
use crate::cli::hints;
use crate::cli::output::CommandOutput;
use crate::cli::output::diff::print_diff;
use crate::cli::output::problems::{report_problems, suggest_exclusion, warn_of_skipped};
use crate::cli::output::progress::with_progress;
use crate::cli::status::Status;
use crate::diagnostic::omission::{Omission, SkipCause};
use crate::diagnostic::{Diagnostic, Level};
use crate::project::SkippedFile;
use crate::project::{Change, FormatFailure, FormatMode, FormatOutcome, Project, SchemaFailure};
use crate::report::{Format, ReportedFile, Reporter, UncheckedParts, omissions};
use crate::source::file_types::FileType;
use crate::source::raw_bytes::encode;
use crate::text::{PathText, counted, listed, quoted};
use std::path::{Path, PathBuf};

/// Maximum number of files that the note about generated files names.
const MAX_NAMED_GENERATED_FILES: usize = 3;

/// Runs the command.
pub(crate) fn run(args: &FmtArgs, terraform: TerraformFlags) -> Status {
    let color = if terraform.no_color == Some(true) { Color::Never } else { args.files.color };
    let mut output = CommandOutput::new(color);
    let on_change = OnChange::new(args, terraform);

    let explains_failure =
        on_change.action == FmtAction::Check && !args.quiet && terraform.list != Some(false);
    let diff_hint = if on_change.shows_diff { "" } else { "; pass `--diff` to see the changes" };

    let mut options = files::options(&args.files);
    options.canonical = args.canonical.is_set;
    options.schema.clone_from(&args.schema);

    let input = files::check_schema_flag(args.schema.as_deref(), &mut output)
        .and_then(|()| files::open(&args.files, PathMeaning::Requested, options, &mut output))
        .inspect(|input| files::check_attribute_order(input, &mut output))
        .inspect(|input| note_unused_schema(args, input, &mut output));
    let status = match input {
        Ok(CommandInput::Files(mut project)) => {
            for (path, Omission { reason, .. }) in project.hidden_paths() {
                output.warning(&format!("skipped `{}`: {reason}", path.with_slashes()));
            }

            let results = format(&mut project, on_change);
            let mut status = Status::Success;
            if on_change.action == FmtAction::Print {
                status = print_formatted_files(&args.files.paths, &project, &results, &mut output);
            }

            let changed = changed_paths(&results);
            let broken_count = count_broken_files(&results) + project.problems().len();
            status = status.max(report_results(results, on_change, &mut output));
            suggest_exclusion(broken_count, &mut output);

            if explains_failure {
                for sentence in explain_failed_check(&changed, args, terraform, &project) {
                    output.error(&(sentence + diff_hint));
                }
            }
            if on_change.gives_hints
                && hints::are_wanted(&args.files, &project, &output)
                && let Some(hint) = project.canonical_hint()
            {
                output.note(&hint.to_string());
            }
            if on_change.action == FmtAction::Write && output.is_terminal() && !args.quiet {
                output.print_sentence(&format!("reformatted {}", counted(changed.len(), "file")));
            }
            if project.problems().is_empty() { status } else { Status::Io }
        }
        Ok(CommandInput::Stdin(project)) if on_change.prints_text() => {
            format_stdin(&project, on_change, &mut output)
        }
        Ok(CommandInput::Stdin(mut project)) => {
            let mut results = project.format(on_change.mode());
            project.find_secrets_in_diffs(&mut results);
            let is_unformatted = !changed_paths(&results).is_empty();

            // The name that `rf` made up for the text would mean nothing to the user.
            let mut on_change = on_change;
            if is_unformatted && on_change.shows_name && args.files.stdin_filename.is_none() {
                output.print(format!("standard input (read as {})\n", guessed_kind(&project)));
                on_change.shows_name = false;
            }
            let status = report_results(results, on_change, &mut output);

            if explains_failure && is_unformatted {
                output.error(&format!("standard input is not formatted{diff_hint}"));
            }
            status
        }
        Ok(CommandInput::Excluded(bytes)) => {
            if on_change.prints_text() {
                output.print_content(&bytes);
            }
            Status::Success
        }
        Ok(CommandInput::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

fn note_unused_schema(args: &FmtArgs, input: &CommandInput, output: &mut CommandOutput) {
    if args.schema.is_some() && input.project().is_some_and(|project| !project.may_be_canonical()) {
        output
            .note("`--schema` has no effect, because none of these files gets the canonical form");
    }
}

/// Describes the kind of file that unnamed standard input is taken for.
fn guessed_kind(project: &Project) -> String {
    let path = project.paths().next().unwrap_or(Path::new(""));
    if path.extension().is_some_and(|extension| extension == "tfvars") {
        return "a variable file".to_owned();
    }
    format!("`{}`", FileType::of(path).language())
}

/// What happens to a file that is not formatted.
#[derive(Clone, Copy)]
struct OnChange {
    shows_name: bool,
    shows_diff: bool,
    /// Whether the run may say why a file doesn't change more. A check only passes or fails.
    gives_hints: bool,
    action: FmtAction,
    /// The exit status if there is such a file.
    status: Status,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FmtAction {
    /// Report the file, as with `--check` and `--diff`.
    Check,
    Write,
    /// Leave the file as it is, as with the `-write=false` of Terraform.
    Keep,
    /// Also print its formatted text, as Terraform does if it has nothing else to show.
    Print,
}

impl OnChange {
    /// Combines the flags of `rf fmt` with those of `terraform fmt`.
    fn new(args: &FmtArgs, terraform: TerraformFlags) -> Self {
        let has_check_flag = args.check || terraform.check == Some(true);

        // Unlike `--diff`, the `-diff` of Terraform also writes the files.
        let action = if has_check_flag || args.diff {
            FmtAction::Check
        } else if terraform.write != Some(false) {
            FmtAction::Write
        } else if terraform.list == Some(false) && terraform.diff != Some(true) {
            FmtAction::Print
        } else {
            FmtAction::Keep
        };
        let fails = action == FmtAction::Check || args.exit_non_zero_on_format;

        Self {
            shows_name: !args.quiet && terraform.list.unwrap_or(has_check_flag || !args.diff),
            shows_diff: args.diff || terraform.diff == Some(true),
            gives_hints: !args.quiet
                && (action == FmtAction::Write || (args.diff && !has_check_flag)),
            action,
            status: if fails { Status::Diagnostics } else { Status::Success },
        }
    }

    fn mode(self) -> FormatMode {
        if self.shows_diff || self.action == FmtAction::Print {
            FormatMode::Diff
        } else if self.action == FmtAction::Write {
            FormatMode::Write
        } else {
            FormatMode::Check
        }
    }

    /// Checks whether the output for standard input is its formatted text, and not a report.
    fn prints_text(self) -> bool {
        !self.shows_diff && self.action != FmtAction::Check
    }
}

/// Formats or checks the files, and returns what has to be reported.
fn format(project: &mut Project, on_change: OnChange) -> Vec<FormatOutcome> {
    let mut results = with_progress(project, |project| project.format(on_change.mode()));
    if on_change.shows_diff {
        project.find_secrets_in_diffs(&mut results);
    }

    // The `-diff` of Terraform needs a second pass, which writes the files. Each file is reported once: changes by the
    // first pass, and failures by the second.
    if on_change.shows_diff && on_change.action == FmtAction::Write {
        results.retain(|result| matches!(result, FormatOutcome::Diff(_)));

        let mut failures = project.format(FormatMode::Write);
        failures.retain(|result| !matches!(result, FormatOutcome::Changed(_)));
        results.extend(failures);
    }
    results
}

fn changed_paths(results: &[FormatOutcome]) -> Vec<PathBuf> {
    let path_of = |result: &FormatOutcome| match result {
        FormatOutcome::Changed(path) | FormatOutcome::Diff(Change { path, .. }) => {
            Some(path.clone())
        }
        _ => None,
    };
    results.iter().filter_map(path_of).collect()
}

/// Returns the sentences that count the `unformatted` files, and say how to format them.
fn explain_failed_check(
    unformatted: &[PathBuf],
    args: &FmtArgs,
    terraform: TerraformFlags,
    project: &Project,
) -> Vec<String> {
    let check_flags = [
        ("--check", args.check),
        ("-check", terraform.check == Some(true)),
        ("--diff", args.diff),
        ("-write=false", terraform.write == Some(false)),
    ];
    let given: Vec<_> =
        check_flags.iter().filter(|(_, is_given)| *is_given).map(|(flag, _)| flag).collect();
    let change = format!("without {}", listed(&given, "and"));
    let advice = format_advice(&args.files, args.canonical.is_set, args.schema.as_deref(), &change);

    let mut paths = Vec::new();
    let mut targets = Vec::new();
    for path in unformatted {
        match project.target_outside_run(path) {
            Some(target) => targets.push(target),
            None => paths.push(path.with_slashes()),
        }
    }

    let mut sentences = Vec::new();
    if !paths.is_empty() {
        sentences.push(advice.summary(&paths));
    }
    if !targets.is_empty() {
        sentences.push(advice.summary_of_symlinks(&targets));
    }
    sentences
}

/// Counts the files that cannot be read or parsed.
fn count_broken_files(results: &[FormatOutcome]) -> usize {
    let is_broken = |result: &&FormatOutcome| {
        matches!(
            result,
            FormatOutcome::Failed(FormatFailure::NotRead(_) | FormatFailure::Invalid { .. })
        )
    };
    results.iter().filter(is_broken).count()
}

/// Prints the changed files as `on_change` says, and reports the skipped files and the failures.
fn report_results(
    results: Vec<FormatOutcome>,
    on_change: OnChange,
    output: &mut CommandOutput,
) -> Status {
    let mut reporter = Reporter::new(Format::Text, output.error_style());
    let mut status = Status::Success;
    let mut generated = Vec::new();
    let mut embedded = Vec::new();

    for result in results {
        let file_status = match result {
            FormatOutcome::Changed(path) => {
                if on_change.shows_name {
                    output.print_path(&path);
                }
                on_change.status
            }
            FormatOutcome::Diff(change) => {
                if on_change.shows_name {
                    output.print_path(&change.path);
                }
                if on_change.shows_diff {
                    print_diff(&change, output);
                }
                on_change.status
            }
            FormatOutcome::Failed(failure) => report_failure(failure, &mut reporter, output),
            FormatOutcome::Skipped(file) if file.skip.cause == SkipCause::Embedded => {
                embedded.push(file);
                Status::Success
            }
            FormatOutcome::Skipped(file) => {
                warn_of_skipped(file, output);
                Status::Success
            }
            FormatOutcome::NotSorted(path, failure) => {
                warn_of_unsorted(&path, &failure, output);
                Status::Success
            }
            FormatOutcome::IgnoredDirective { path, line, diagnostic } => {
                warn_of_directive(&path, line, &diagnostic, output);
                Status::Success
            }
            FormatOutcome::TakenForGenerated(path) => {
                generated.push(path);
                Status::Success
            }
        };
        status = status.max(file_status);
    }

    note_generated_files(&generated, output);
    list_embedded_files(embedded, output);
    status
}

/// Writes the formatted text of standard input, which is the only file of the project, to standard output.
fn format_stdin(project: &Project, on_change: OnChange, output: &mut CommandOutput) -> Status {
    let path = project.paths().next().unwrap_or(Path::new(""));

    for result in project.format(FormatMode::Diff) {
        match result {
            FormatOutcome::Diff(change) => {
                output.print_content(&encode(&change.after.text));
                if on_change.status != Status::Success {
                    let path = path.with_slashes();
                    output.error(&format!(
                        "`--exit-non-zero-on-format` is set, and `{path}` has changed"
                    ));
                }
                return on_change.status;
            }
            FormatOutcome::Failed(failure) => {
                let mut reporter = Reporter::new(Format::Text, output.error_style());
                return report_failure(failure, &mut reporter, output);
            }
            FormatOutcome::Skipped(file) if file.skip.cause == SkipCause::Embedded => {
                list_embedded_files(vec![file], output);
            }
            FormatOutcome::Skipped(file) => warn_of_skipped(file, output),
            FormatOutcome::NotSorted(path, failure) => warn_of_unsorted(&path, &failure, output),
            FormatOutcome::TakenForGenerated(path) => note_generated_files(&[path], output),
            FormatOutcome::IgnoredDirective { path, line, diagnostic } => {
                warn_of_directive(&path, line, &diagnostic, output);
            }
            FormatOutcome::Changed(_) => {}
        }
    }

    // The text is skipped or formatted already, and is passed on as it is.
    let text = project.text(path);
    output.print_content(&encode(text.as_deref().unwrap_or_default()));
    Status::Success
}

/// Lists the unformatted files that stay as they are because other code embeds them, as `rf check` does.
fn list_embedded_files(mut files: Vec<SkippedFile>, output: &mut CommandOutput) {
    files.retain(|file| file.skip.level != Level::Allow);
    let omissions: Vec<_> =
        files.into_iter().map(|file| (file.path, Omission::of_embedded_file())).collect();
    let not_checked = UncheckedParts { omissions: &omissions, ..UncheckedParts::default() };
    for line in omissions::footer(not_checked, false).lines() {
        output.print_sentence(line);
    }
}

/// Names the files whose header has exempted them from the canonical form. People maintain some of them by hand.
fn note_generated_files(paths: &[PathBuf], output: &mut CommandOutput) {
    let names: Vec<_> =
        paths.iter().take(MAX_NAMED_GENERATED_FILES).map(PathText::with_slashes).collect();
    let files = match paths.len() - names.len() {
        0 => listed(&names, "and"),
        others => format!("{} and {}", quoted(&names), counted(others, "other file")),
    };

    match paths.len() {
        0 => {}
        1 => output
            .note(&format!("the canonical form skips {files}, whose header marks it as generated")),
        _ => output.note(&format!(
            "the canonical form skips {files}, whose headers mark them as generated"
        )),
    }
}

fn warn_of_directive(path: &Path, line: u32, diagnostic: &Diagnostic, output: &mut CommandOutput) {
    let path = path.with_slashes();
    output.warning(&format!("`{path}`, line {line}: {}", diagnostic.message));

    let fix_title = diagnostic.fix.as_ref().map(|fix| &*fix.message);
    if let Some(help) = diagnostic.help.as_deref().or(fix_title) {
        output.help(help);
    }
}

fn warn_of_unsorted(path: &Path, failure: &SchemaFailure, output: &mut CommandOutput) {
    let path = path.with_slashes();
    output.warning(&format!(
        "`{path}` is formatted without sorting, because its schema is unusable: {failure}"
    ));
}

/// Reports why a file could not be formatted, and returns the exit status for that.
fn report_failure(
    failure: FormatFailure,
    reporter: &mut Reporter,
    output: &mut CommandOutput,
) -> Status {
    match failure {
        FormatFailure::NotRead(problem) => report_problems(&[problem], output),
        FormatFailure::NotWritten(error) => {
            output.error(&error.to_string());
            Status::Io
        }
        FormatFailure::Rejected(path, failure) => {
            output.error(&format!("cannot format `{}`: {failure}", path.with_slashes()));
            Status::Diagnostics
        }
        FormatFailure::Invalid { path, text, errors } => {
            let path = path.with_slashes();
            let errors = errors.into_iter().map(|error| (Level::Deny, error)).collect();
            let report = ReportedFile::new(&path, &text.text, errors).hiding(&text.sensitive);
            output.print_error(&reporter.file(&report));
            Status::Diagnostics
        }
    }
}
