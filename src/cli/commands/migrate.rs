//! `rf migrate`: updates Rootform sources from before language 0.1.0.

use crate::cli::args::{Color, JobsFlag};
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::output::diff::{listed_name, print_diff, print_rename};
use crate::cli::output::problems::report_problems;
use crate::cli::output::progress::with_progress;
use crate::cli::status::Status;
use crate::diagnostic::Level;
use crate::project::{Conflict, Migrated, Overrides, Project};
use crate::quoting::path_for_shell;
use crate::report::{Counts, Format, ReportedFile, Reporter, UncheckedParts, omissions};
use crate::source::file_types::{FileType, Semantics};
use crate::text::{PathText, counted};
use clap::Args;
use std::path::PathBuf;

pub(crate) const EXAMPLES: &str = "\
Examples:
  rf migrate --diff dialects/  show what would change
  rf migrate dialects/         update Rootform sources";

#[derive(Args, Debug)]
pub(crate) struct MigrateArgs {
    /// Files and directories [default: the current directory]
    ///
    /// Files named `*.rf` are renamed to `*.rf.hcl`, and syntax that Rootform no longer accepts is
    /// replaced or removed (see `rf explain legacy-syntax`). Comments are preserved. Remaining errors
    /// are reported.
    #[arg(value_name = "PATH")]
    pub(in crate::cli) paths: Vec<PathBuf>,

    /// Print a diff instead of writing files, and exit with 1 if it isn't empty
    #[arg(long)]
    diff: bool,

    /// List every unchecked item
    #[arg(long)]
    show_all: bool,

    /// When to use colors [default: auto]
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    color: Color,

    #[command(flatten)]
    jobs: JobsFlag,
}

/// Runs the command.
pub(crate) fn run(args: &MigrateArgs) -> Status {
    let mut output = CommandOutput::new(args.color);
    let status = migrate_rootform(args, &mut output);
    output.finish(status)
}

fn migrate_rootform(args: &MigrateArgs, output: &mut CommandOutput) -> Status {
    // Rootform also reads files that git ignores.
    let overrides =
        Overrides { no_ignore: true, threads: args.jobs.threads, ..Overrides::default() };
    let mut project = match files::open_paths(&args.paths, overrides, output) {
        Ok(project) => project,
        Err(status) => return status,
    };
    project.expect_one_command();
    note_if_only_terraform(&project, output);

    let migration = with_progress(&mut project, Project::migrate);
    let mut status = report_problems(project.problems(), output);

    let summary = if migration.files.is_empty() {
        "no files to migrate".to_owned()
    } else if args.diff {
        print_diffs(&migration.files, output);
        status = status.max(Status::Diagnostics);
        format!("{} would change", counted(migration.files.len(), "file"))
    } else {
        let written_count = write_files(&migration.files, output);
        if written_count < migration.files.len() {
            status = Status::Io;
        }
        format!("migrated {}", counted(written_count, "file"))
    };

    for conflict in &migration.conflicts {
        report_conflict(conflict, output);
        status = status.max(Status::Diagnostics);
    }

    let counts = report_remaining_errors(&mut project, output);
    if args.show_all {
        let not_checked =
            UncheckedParts { omissions: &project.omissions(), ..UncheckedParts::default() };
        output.print_error(&omissions::footer(not_checked, args.show_all));
    }
    if counts.errors == 0 {
        output.print_error(&format!("{summary}\n"));
        return status;
    }
    output.print_error(&format!("{summary}; {}\n", describe_errors(counts, &args.paths)));
    status.max(Status::Diagnostics)
}

/// Counts the remaining errors, and names the command that fixes any of them in the `paths` of the run.
fn describe_errors(counts: Counts, paths: &[PathBuf]) -> String {
    let errors = counted(counts.errors, "error");
    let fixable = counts.fixable + counts.unsafely_fixable;
    if fixable == 0 {
        return format!("{errors} to fix by hand");
    }

    let mut command = vec!["rf lint --fix".to_owned()];
    if counts.unsafely_fixable > 0 {
        command.push("--unsafe-fixes".to_owned());
    }
    command.extend(paths.iter().map(|path| path_for_shell(&path.with_slashes())));
    format!("{errors} left; `{}` would fix {}", command.join(" "), counts.share(fixable))
}

/// Points a user who only has Terraform files to the command that migrates these.
fn note_if_only_terraform(project: &Project, output: &mut CommandOutput) {
    let has_files_of =
        |semantics| project.paths().any(|path| FileType::of(path).semantics() == semantics);
    if has_files_of(Semantics::Terraform) && !has_files_of(Semantics::Rootform) {
        output.note(
            "this only updates Rootform sources; for a new version of a provider, run `rf upgrade`",
        );
    }
}

fn print_diffs(files: &[Migrated], output: &mut CommandOutput) {
    for Migrated { renamed_from, change } in files {
        match renamed_from {
            Some(from) => print_rename(from, change, output),
            None => print_diff(change, output),
        }
    }
}

/// Writes the migrated files and prints their names. Returns the number of files that could be written.
fn write_files(files: &[Migrated], output: &mut CommandOutput) -> usize {
    let mut written_count = 0;
    for file in files {
        if let Err(error) = file.write() {
            output.error(&error.to_string());
            continue;
        }
        written_count += 1;

        if let Some(from) = &file.renamed_from {
            output.print(listed_name(from));
            output.print(" -> ");
        }
        output.print_path(&file.change.path);
    }
    written_count
}

fn report_conflict(Conflict { from, existing }: &Conflict, output: &mut CommandOutput) {
    let reason = match existing {
        Some(existing) => format!("`{}` exists; merge the two files", existing.with_slashes()),
        None => "a symlink refers to it; rename both by hand".to_owned(),
    };
    output.error(&format!("cannot rename `{}`: {reason}", from.with_slashes()));
}

/// Reports the errors that remain, and counts them.
fn report_remaining_errors(project: &mut Project, output: &mut CommandOutput) -> Counts {
    project.check();

    let mut reporter = Reporter::new(Format::Text, output.error_style());
    let mut counts = Counts::default();
    for mut file in project.reported() {
        file.diagnostics.retain(|(level, _)| *level == Level::Deny);
        let path = file.path.with_slashes();
        let report = ReportedFile::new(&path, file.text, file.diagnostics).hiding(file.sensitive);
        counts += report.counts();
        output.print_error(&reporter.file(&report));
    }
    counts
}
