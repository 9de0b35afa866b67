//! `rf environments`: lists the inputs with which root modules are evaluated.

use super::args::FileArgs;
use super::files::{self, Input, Paths};
use super::output::Output;
use super::status::Status;
use crate::report::logs;
use crate::terraform::environments::listing::Overview;
use crate::terraform::environments::overview::EnvironmentSummary;
use crate::text::on_one_line;
use clap::{Args, ValueEnum};
use indexmap::IndexMap;
use serde_json::json;

#[derive(Args, Debug)]
pub(super) struct EnvironmentsArgs {
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: Format,

    #[command(flatten)]
    files: FileArgs,
}

#[derive(Clone, Copy, ValueEnum, Debug)]
enum Format {
    Text,
    Json,
}

/// Runs the command.
pub(super) fn run(args: &EnvironmentsArgs) -> Status {
    let mut output = Output::new(args.files.color);
    let options = files::options(&args.files);
    let status = match files::open(&args.files, Paths::Requested, options, &mut output) {
        Ok(Input::Files(project) | Input::Stdin(project)) => {
            let overview = project.environments();
            match args.format {
                Format::Text => print(&overview, &mut output),
                Format::Json => output.print(logs::json(format!("{:#}\n", json!(overview)))),
            }
            if project.problems().is_empty() { Status::Success } else { Status::Io }
        }
        Ok(Input::Excluded(_)) => Status::Success,
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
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
