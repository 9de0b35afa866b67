//! `rf environments`: lists the inputs with which root modules are evaluated.

use crate::cli::args::{FileArgs, TextOrJson};
use crate::cli::files;
use crate::cli::files::PathMeaning;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::project::terraform::environments::{
    AffectedRoots, EnvironmentOverview, EnvironmentSummary, UnknownInputReason,
};
use crate::report::logs;
use crate::text::on_one_line;
use clap::Args;
use indexmap::IndexMap;
use serde_json::json;

#[derive(Args, Debug)]
pub(crate) struct EnvironmentsArgs {
    /// Output format
    ///
    /// JSON has `roots`, `unused_files`, and `unmatched_tables`. With --affected, each root lists the changed files
    /// that it's `affected_by`, `unplaced` has the files that belong to no module or unit, and `removed_roots` has the
    /// deleted roots, whose resources may still exist.
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Treat the paths as changed files and list the environments that need a new plan
    ///
    /// Deleted files are fine, so you can pass the output of `git diff --name-only --no-renames`.
    #[arg(long)]
    affected: bool,

    #[command(flatten)]
    pub(in crate::cli) files: FileArgs,
}

/// Runs the command.
pub(crate) fn run(args: &EnvironmentsArgs) -> Status {
    let mut output = CommandOutput::new(args.files.color);
    let (Ok(status) | Err(status)) = try_run(args, &mut output);
    output.finish(status)
}

fn try_run(args: &EnvironmentsArgs, output: &mut CommandOutput) -> Result<Status, Status> {
    let meaning = if args.affected { PathMeaning::Changed } else { PathMeaning::Requested };
    let input = files::open(&args.files, meaning, files::options(&args.files), output)?;

    if let Some(project) = input.project() {
        if args.affected {
            list_affected(&project.affected_environments(&args.files.paths), args.format, output);
        } else {
            list_all(&project.environments(), args.format, output);
        }
    }
    Ok(input.read_status())
}

fn list_all(overview: &EnvironmentOverview, format: TextOrJson, output: &mut CommandOutput) {
    note_libraries(overview, output);

    match format {
        TextOrJson::Text => {
            if overview.roots.is_empty() {
                output.note("no root modules or Terragrunt units found");
            }
            print_overview(overview, output);
        }
        TextOrJson::Json => output.print(logs::json(format!("{:#}\n", json!(overview)))),
    }
}

fn list_affected(affected: &AffectedRoots, format: TextOrJson, output: &mut CommandOutput) {
    note_libraries(&affected.overview, output);
    for path in &affected.unplaced {
        output.note(&on_one_line(format!("`{path}` is not in a module and is never referenced")));
    }
    for path in &affected.without_effect {
        output.note(&on_one_line(format!("`{path}` affects no environment")));
    }

    match format {
        TextOrJson::Text => {
            if affected.overview.roots.is_empty() {
                output.note("no environment is affected");
            }
            print_overview(&affected.overview, output);
            print_list("removed roots:", &affected.removed_roots, output);
        }
        TextOrJson::Json => output.print(logs::json(format!("{:#}\n", json!(affected)))),
    }
}

fn note_libraries(overview: &EnvironmentOverview, output: &mut CommandOutput) {
    for path in &overview.libraries {
        output.note(&on_one_line(format!(
            "`{path}` is not a root module: it is in `modules/`, and nothing sets its required variables"
        )));
    }
}

fn print_overview(overview: &EnvironmentOverview, output: &mut CommandOutput) {
    for root in &overview.roots {
        print_line(root.path.clone(), output);
        for environment in &root.environments {
            print_environment(environment, output);
        }
        for cause in &root.affected_by {
            print_line(format!("  affected because it {} {}", cause.reason, cause.file), output);
        }
    }

    print_list("variable files not used by any environment:", &overview.unused_files, output);
    print_list("tables that match no module:", &overview.unmatched_tables, output);
}

/// Prints an environment with its variable files, and a line for each reason why variables are unknown.
fn print_environment(environment: &EnvironmentSummary, output: &mut CommandOutput) {
    let inputs = match &environment.skipped {
        Some(reason) => format!("not evaluated: {reason}"),
        None if environment.files.is_empty() => "no variable files".to_owned(),
        None => environment.files.join(", "),
    };
    print_line(format!("  {} ({}): {inputs}", environment.name, environment.origin), output);

    let mut names_by_reason: IndexMap<&UnknownInputReason, Vec<&str>> = IndexMap::new();
    for variable in &environment.unknown {
        names_by_reason.entry(&variable.reason).or_default().push(&variable.name);
    }
    for (reason, names) in names_by_reason {
        let heading = match (reason, names.len()) {
            (UnknownInputReason::PlaceholderDefault, 1) => {
                "not evaluated, because its default is null, empty, or a placeholder".to_owned()
            }
            (UnknownInputReason::PlaceholderDefault, _) => {
                "not evaluated, because their defaults are null, empty, or placeholders".to_owned()
            }
            _ => format!("unknown ({reason})"),
        };
        print_line(format!("    {heading}: {}", names.join(", ")), output);
    }
}

/// Prints the `entries` below a heading, or nothing if there are none.
fn print_list(heading: &str, entries: &[String], output: &mut CommandOutput) {
    if entries.is_empty() {
        return;
    }

    output.print(format!("\n{heading}\n"));
    for entry in entries {
        print_line(format!("  {entry}"), output);
    }
}

/// Prints a text as one line, even if a path or a name in it has a line break.
fn print_line(text: String, output: &mut CommandOutput) {
    output.print_line(&on_one_line(text));
}
