//! `rf lints`: prints a table of all lints.

use super::args::{Color, LintsArgs, TableFormat};
use super::files;
use super::output::CommandOutput;
use super::status::Status;
use super::table::{self, Align};
use crate::project::RunOptions;
use crate::project::catalog::{LintRow, lint_rows};

/// Runs the command.
pub(super) fn run(args: &LintsArgs) -> Status {
    let mut output = CommandOutput::new(Color::Auto);

    // With an invalid configuration, the built-in lints are still listed.
    let custom_lints = files::custom_lints(RunOptions::default(), &mut output).unwrap_or_default();
    let lints = lint_rows(&custom_lints);

    let text = match args.format {
        TableFormat::Text => text_table(&lints, output.terminal_width()),
        TableFormat::Markdown => markdown_table(&lints),
        TableFormat::Json => format!("{:#}", serde_json::json!(lints)),
    };
    output.print(text + "\n");
    output.finish(Status::Success)
}

fn text_table(lints: &[LintRow<'_>], terminal_width: Option<usize>) -> String {
    let mut rows = vec![["lint", "group", "level", "fix", "finds"].map(str::to_owned)];
    for lint in lints {
        rows.push([lint.name, lint.group, lint.level, lint.fix, &lint.summary].map(str::to_owned));
    }
    table::lines(&rows, [Align::Left; 5], terminal_width).join("\n")
}

/// Returns a Markdown table, which also shows the files that a lint checks.
fn markdown_table(lints: &[LintRow<'_>]) -> String {
    let header = ["lint", "files", "group", "level", "fix", "finds"];
    let mut rows = vec![markdown_row(header), markdown_row(["---"; 6])];
    for lint in lints {
        let name = format!("`{}`", lint.name);
        let files = lint.languages.join(", ");
        rows.push(markdown_row([&name, &files, lint.group, lint.level, lint.fix, &lint.summary]));
    }
    rows.join("\n")
}

fn markdown_row(cells: [&str; 6]) -> String {
    let cells = cells.map(|cell| cell.replace('|', "\\|"));
    format!("| {} |", cells.join(" | "))
}
