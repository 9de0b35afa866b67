//! `rf migrate`: updates Rootform sources from before language 0.1.0.

use super::args::Color;
use super::diff::{listed_name, renamed, unified};
use super::files::{report_open_error, report_problems, with_progress};
use super::output::Output;
use super::status::Status;
use crate::lint::Level;
use crate::project::{Conflict, Migrated, OpenError, Overrides, Project};
use crate::report::{FileReport, Format, Reporter};
use crate::text::counted;
use clap::Args;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  rf migrate --diff dialects/    show what would change
  rf migrate dialects/           update the files";

#[derive(Args, Debug)]
pub(super) struct MigrateArgs {
    /// Files and directories [default: the current directory]
    ///
    /// Files named `*.rf` are renamed to `*.rf.hcl`, and syntax that Rootform no longer accepts is
    /// replaced or removed. `rf explain legacy-syntax` lists it. Comments are kept. Remaining errors
    /// are reported.
    #[arg(value_name = "PATH")]
    pub(super) paths: Vec<PathBuf>,

    /// Write nothing; print a unified diff, and exit with status 1 if there are changes
    #[arg(long)]
    pub(super) diff: bool,

    /// When to use colors [default: auto]
    #[arg(long, value_name = "WHEN", default_value = "auto", hide_default_value = true)]
    pub(super) color: Color,
}

/// Runs the command.
pub(super) fn run(args: &MigrateArgs) -> Status {
    let mut output = Output::new(args.color);
    // Rootform also reads files that git ignores.
    let overrides = Overrides { no_ignore: true, ..Overrides::default() };
    let status = match Project::open(&args.paths, overrides) {
        Ok(mut project) => migrate(&mut project, args, &mut output),
        Err(errors) => report_open_error(&OpenError::Config(errors), &mut output),
    };
    output.finish(status)
}

fn migrate(project: &mut Project, args: &MigrateArgs, output: &mut Output) -> Status {
    let migration = with_progress(project, Project::migrate);
    let mut status = report_problems(project.problems(), output);
    let mut migrated = 0;
    for file in &migration.files {
        let Migrated { renamed_from, change } = file;
        if args.diff {
            status = status.max(Status::Diagnostics);
            output.print(match renamed_from {
                Some(from) => renamed(from, change, output.diff_style()),
                None => unified(change, output.diff_style()),
            });
            continue;
        }
        if let Err(error) = project.write_migrated(file) {
            output.error(&error.to_string());
            status = Status::Io;
            continue;
        }
        migrated += 1;
        if let Some(from) = renamed_from {
            output.print(listed_name(from));
            output.print(" -> ");
        }
        output.print(listed_name(&change.path));
        output.print("\n");
    }
    for Conflict { from, existing } in &migration.conflicts {
        let reason = match existing {
            Some(existing) => format!("`{}` exists; merge the two files", existing.display()),
            None => "a symlink refers to it; rename both by hand".to_owned(),
        };
        output.error(&format!("cannot rename `{}`: {reason}", from.display()));
        status = status.max(Status::Diagnostics);
    }
    let errors = report_errors(project, output);
    let files = match migration.files.len() {
        0 => "no files to migrate".to_owned(),
        count if args.diff => format!("{} would change", counted(count, "file")),
        _ => format!("migrated {}", counted(migrated, "file")),
    };
    if errors == 0 {
        output.print_error(&format!("{files}\n"));
        return status;
    }
    let errors = counted(errors, "error");
    output.print_error(&format!("{files}; {errors} to fix by hand\n"));
    status.max(Status::Diagnostics)
}

/// Reports the errors that remain, and returns their number.
fn report_errors(project: &mut Project, output: &mut Output) -> usize {
    project.check();
    let mut reporter = Reporter::new(Format::Text, output.error_style());
    let mut count = 0;
    for mut file in project.diagnostics() {
        file.diagnostics.retain(|(level, _)| *level == Level::Deny);
        count += file.diagnostics.len();
        let path = file.path.display().to_string();
        let report = FileReport::new(&path, file.text, file.diagnostics).hiding(file.sensitive);
        output.print_error(&reporter.file(&report));
    }
    count
}
