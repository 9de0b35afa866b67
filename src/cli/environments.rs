//! `rf environments`: lists the inputs with which root modules are evaluated.

use super::args::FileArgs;
use super::args::TextOrJson;
use super::files::{self, Input, Paths};
use super::output::Output;
use super::status::Status;
use crate::project::Project;
use crate::report::logs;
use crate::terraform::environments::affected::affected;
use crate::terraform::environments::listing::Overview;
use crate::terraform::environments::overview::EnvironmentSummary;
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
            let overview = match paths {
                Paths::Changed => affected_by(&args.files.paths, &project, &mut output),
                Paths::Requested => project.environments(),
            };
            match args.format {
                TextOrJson::Text if overview.roots.is_empty() && args.affected => {
                    output.note("no environment is affected");
                }
                TextOrJson::Text => print(&overview, &mut output),
                TextOrJson::Json => output.print(logs::json(format!("{:#}\n", json!(overview)))),
            }
            if project.problems().is_empty() { Status::Success } else { Status::Io }
        }
        Ok(Input::Excluded(_)) => Status::Success,
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

fn affected_by(paths: &[PathBuf], project: &Project, output: &mut Output) -> Overview {
    let (here, files) = project.locate(Path::new("."));
    let absolute: Vec<_> = paths.iter().map(|path| project.locate(path).0).collect();

    let (overview, without_effect) = affected(&absolute, &here, files);
    for index in without_effect {
        output.note(&format!(
            "`{}` affects no environment",
            on_one_line(paths[index].display().to_string())
        ));
    }
    overview
}

fn print(overview: &Overview, output: &mut Output) {
    if overview.roots.is_empty() {
        output.note("no root modules or Terragrunt units found");
    }

    let mut lines = Vec::new();
    for root in &overview.roots {
        lines.push(root.path.clone());
        lines.extend(root.environments.iter().flat_map(describe));
    }
    for (heading, entries) in [
        ("files of values that no environment uses:", &overview.unused_files),
        ("tables that match no module:", &overview.unmatched_tables),
    ] {
        if !entries.is_empty() {
            lines.extend([String::new(), heading.to_owned()]);
            lines.extend(entries.iter().map(|entry| format!("  {entry}")));
        }
    }

    for line in lines {
        output.print(logs::line(&on_one_line(line)) + "\n");
    }
}

fn describe(
    EnvironmentSummary { name, origin, files, unknown, skipped }: &EnvironmentSummary,
) -> Vec<String> {
    let inputs = match skipped {
        Some(reason) => format!("not evaluated, since {reason}"),
        None if files.is_empty() => "no files".to_owned(),
        None => files.join(", "),
    };

    let mut by_reason: IndexMap<&str, Vec<&str>> = IndexMap::new();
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
