//! `rf environments`: lists the inputs with which root modules are evaluated.

use super::args::{FileArgs, TextOrJson};
use super::files::{self, Input, Paths};
use super::output::Output;
use super::status::Status;
use crate::db::parent;
use crate::project::Project;
use crate::project::graph::affected_roots::Affected;
use crate::report::logs;
use crate::terraform::environments::listing::Overview;
use crate::terraform::environments::overview::EnvironmentSummary;
use crate::terraform::evaluation::UnknownInputReason;
use crate::text::on_one_line;
use clap::Args;
use indexmap::IndexMap;
use serde_json::json;
use std::path::{Path, PathBuf};

#[derive(Args, Debug)]
pub(super) struct EnvironmentsArgs {
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Take the paths as those of a change, and list the environments whose plan it can alter
    ///
    /// The paths can be removed files, as `git diff --name-only --no-renames` lists them.
    #[arg(long)]
    affected: bool,

    #[command(flatten)]
    files: FileArgs,
}

/// Runs the command.
pub(super) fn run(args: &EnvironmentsArgs) -> Status {
    let mut output = Output::new(args.files.color);
    let options = files::options(&args.files);
    let paths = if args.affected { Paths::Changed } else { Paths::Requested };
    let status = match files::open(&args.files, paths, options, &mut output) {
        Ok(Input::Files(project) | Input::Stdin(project)) => {
            if args.affected {
                list_affected(args, &project, &mut output);
            } else {
                let overview = project.environments();
                note_libraries(&overview, &mut output);
                match args.format {
                    TextOrJson::Text => {
                        print(&overview, "no root modules or Terragrunt units found", &mut output);
                    }
                    TextOrJson::Json => {
                        output.print(logs::json(format!("{:#}\n", json!(overview))));
                    }
                }
            }
            if project.problems().is_empty() { Status::Success } else { Status::Io }
        }
        Ok(Input::Excluded(_)) => Status::Success,
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

fn list_affected(args: &EnvironmentsArgs, project: &Project, output: &mut Output) {
    let (here, files) = project.locate(Path::new("."));
    let repository = files.repository(&here);

    // In a subdirectory, Git still lists paths from the top.
    let locate = |path: &PathBuf| {
        let from_top = repository.join(path);
        let is_from_top = !parent(&here.join(path)).exists() && from_top.exists();
        project.locate(if is_from_top { &from_top } else { path }).0
    };
    let affected = Affected::by(args.files.paths.iter().map(locate).collect(), &repository, files);

    note_libraries(&affected.overview, output);
    for path in &affected.unplaced {
        output.note(&on_one_line(format!("`{path}` is in no module, and no code names it")));
    }
    for path in &affected.without_effect {
        output.note(&on_one_line(format!("`{path}` affects no environment")));
    }
    match args.format {
        TextOrJson::Text => {
            print(&affected.overview, "no environment is affected", output);
            print_list("removed roots:", &affected.removed_roots, output);
        }
        TextOrJson::Json => output.print(logs::json(format!("{:#}\n", json!(affected)))),
    }
}

fn note_libraries(overview: &Overview, output: &mut Output) {
    for path in &overview.libraries {
        output.note(&on_one_line(format!(
            "`{path}` is not a root: it is below `modules`, and nothing sets its required variables"
        )));
    }
}

fn print(overview: &Overview, if_empty: &str, output: &mut Output) {
    if overview.roots.is_empty() {
        output.note(if_empty);
    }

    let mut lines = Vec::new();
    for root in &overview.roots {
        lines.push(root.path.clone());
        lines.extend(root.environments.iter().flat_map(describe));
        lines.extend(
            root.affected_by
                .iter()
                .map(|cause| format!("  affected, since it {} {}", cause.reason, cause.file)),
        );
    }
    for line in lines {
        output.print(logs::line(&on_one_line(line)) + "\n");
    }

    print_list("files of values that no environment uses:", &overview.unused_files, output);
    print_list("tables that match no module:", &overview.unmatched_tables, output);
}

fn print_list(heading: &str, entries: &[String], output: &mut Output) {
    if !entries.is_empty() {
        output.print(format!("\n{heading}\n"));
    }
    for entry in entries {
        output.print(logs::line(&on_one_line(format!("  {entry}"))) + "\n");
    }
}

fn describe(
    EnvironmentSummary { name, origin, files, unknown, skipped, .. }: &EnvironmentSummary,
) -> Vec<String> {
    let inputs = match skipped {
        Some(reason) => format!("not evaluated, since {reason}"),
        None if files.is_empty() => "no files".to_owned(),
        None => files.join(", "),
    };

    let mut by_reason: IndexMap<&UnknownInputReason, Vec<&str>> = IndexMap::new();
    for variable in unknown {
        by_reason.entry(&variable.reason).or_default().push(&variable.name);
    }

    let mut lines = vec![format!("  {name} ({origin}): {inputs}")];
    lines.extend(
        by_reason
            .iter()
            .map(|(reason, names)| format!("    unknown ({reason}): {}", names.join(", "))),
    );
    lines
}
