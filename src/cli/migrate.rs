//! `rf migrate`: updates Rootform sources from before language 0.1.0.

use super::args::TextOrJson;
use super::diff::{listed_name, renamed, unified};
use super::files::{report_config_errors, report_problems, with_progress};
use super::output::Output;
use super::status::Status;
use super::upgrade::{Request, SharedArgs};
use crate::languages::{FileType, Semantics};
use crate::lint::Level;
use crate::project::upgrade::Constraints;
use crate::project::{Conflict, Migrated, Overrides, Project};
use crate::providers::Upgrade;
use crate::report::{Counts, FileReport, Format, Reporter};
use crate::text::counted;
use clap::Args;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  rf migrate --diff dialects/  show what would change
  rf migrate dialects/         update Rootform sources";

/// The flags that only apply with `--provider-version`.
const FOR_PROVIDERS: [&str; 4] = ["exclude", "no_ignore", "config", "no_config"];

#[derive(Args, Debug)]
#[command(mut_args = |flag| {
    if FOR_PROVIDERS.contains(&flag.get_id().as_str()) { flag.requires("provider_version").hide(true) } else { flag }
})]
pub(super) struct MigrateArgs {
    /// Files and directories [default: the current directory]
    ///
    /// Files named `*.rf` are renamed to `*.rf.hcl`, and syntax that Rootform no longer accepts is
    /// replaced or removed. `rf explain legacy-syntax` lists it. Comments are kept. Remaining errors
    /// are reported.
    #[arg(value_name = "PATH")]
    pub(super) paths: Vec<PathBuf>,

    /// The former spelling of `rf upgrade --keep-constraints`
    #[arg(long, value_name = "NAME=VERSION", value_delimiter = ',', value_parser = Upgrade::parse, hide = true)]
    provider_version: Vec<Upgrade>,

    #[command(flatten)]
    shared: SharedArgs,
}

/// Runs the command.
pub(super) fn run(args: &MigrateArgs) -> Status {
    let mut output = Output::new(args.shared.color);
    if !args.provider_version.is_empty() {
        let request = Request {
            upgrades: args.provider_version.clone(),
            paths: args.paths.clone(),
            constraints: Constraints::Keep,
            format: TextOrJson::Text,
            flags: &args.shared,
        };
        let status = request.run(&mut output);
        return output.finish(status);
    }

    // Rootform also reads files that git ignores.
    let overrides = Overrides { no_ignore: true, ..Overrides::default() };
    let status = match Project::open(&args.paths, overrides) {
        Ok(mut project) => migrate(&mut project, args, &mut output),
        Err(errors) => report_config_errors(&errors, &mut output),
    };
    output.finish(status)
}

fn migrate(project: &mut Project, args: &MigrateArgs, output: &mut Output) -> Status {
    let has = |semantics| project.paths().any(|path| FileType::of(path).semantics() == semantics);
    if has(Semantics::Terraform) && !has(Semantics::Rootform) {
        output.note(
            "this only updates Rootform sources; for a new version of a provider, run `rf upgrade`",
        );
    }

    let migration = with_progress(project, Project::migrate);
    let mut status = report_problems(project.problems(), output);

    let mut migrated = 0;
    for file in &migration.files {
        let Migrated { renamed_from, change } = file;
        if args.shared.diff {
            status = status.max(Status::Diagnostics);
            output.print(match renamed_from {
                Some(from) => renamed(from, change, output.diff_style()),
                None => unified(change, output.diff_style()),
            });
        } else if let Err(error) = project.write_migrated(file) {
            output.error(&error.to_string());
            status = Status::Io;
        } else {
            migrated += 1;
            print_name(file, output);
        }
    }

    for conflict in &migration.conflicts {
        report_conflict(conflict, output);
        status = status.max(Status::Diagnostics);
    }

    let errors = report_errors(project, output);
    let files = match migration.files.len() {
        0 => "no files to migrate".to_owned(),
        count if args.shared.diff => format!("{} would change", counted(count, "file")),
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

fn print_name(Migrated { renamed_from, change }: &Migrated, output: &mut Output) {
    if let Some(from) = renamed_from {
        output.print(listed_name(from));
        output.print(" -> ");
    }
    output.print(listed_name(&change.path));
    output.print("\n");
}

fn report_conflict(Conflict { from, existing }: &Conflict, output: &mut Output) {
    let reason = match existing {
        Some(existing) => format!("`{}` exists; merge the two files", existing.display()),
        None => "a symlink refers to it; rename both by hand".to_owned(),
    };
    output.error(&format!("cannot rename `{}`: {reason}", from.display()));
}

/// Reports the errors that remain, and counts them.
fn report_errors(project: &mut Project, output: &mut Output) -> usize {
    project.check();

    let mut reporter = Reporter::new(Format::Text, output.error_style());
    let mut counts = Counts::default();
    for mut file in project.full_diagnostics() {
        file.diagnostics.retain(|(level, _)| *level == Level::Deny);
        let path = file.path.display().to_string();
        let report = FileReport::of(&path, file.text, file.diagnostics).hiding(file.sensitive);
        counts += report.counts();
        output.print_error(&reporter.file(&report));
    }
    counts.errors
}
