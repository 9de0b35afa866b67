//! `rf lints`: prints a table of all lints.

use super::args::{Color, LintsArgs, TableFormat};
use super::files;
use super::output::Output;
use super::status::Status;
use super::table::{self, Align};
use crate::languages::Family;
use crate::lint::{Declaration, Lint, Scope};
use crate::lint_files::custom::CustomLint;
use crate::lints::{ALL, CATALOGUE};
use crate::project::RunOptions;
use crate::text::on_one_line;
use serde::Serialize;

/// A lint in the table.
#[derive(Serialize)]
struct Row<'a> {
    name: &'a str,
    group: &'a str,
    level: &'a str,
    codes: &'a [&'a str],
    scope: &'a str,
    /// The languages in which it reports something.
    languages: Vec<&'a str>,
    fix: &'a str,
    summary: String,
}

impl<'a> Row<'a> {
    fn built_in(lint: &'a Declaration, public: &Lint) -> Self {
        Self {
            name: lint.name,
            group: lint.group.name(),
            level: lint.group.default_level().name(),
            codes: lint.codes,
            scope: public.scope.name(),
            languages: lint.languages.iter().map(|language| language.name()).collect(),
            fix: lint.fix.name(),
            summary: lint.summary.to_owned(),
        }
    }

    fn custom(lint: &'a CustomLint) -> Self {
        let listed =
            lint.languages.as_ref().map(|names| names.iter().map(String::as_str).collect());
        Self {
            name: lint.name,
            group: CustomLint::GROUP,
            level: lint.level.name(),
            codes: &[],
            scope: Scope::All.name(),
            languages: listed.unwrap_or_else(|| vec![Family::All.name()]),
            fix: "",
            summary: on_one_line(lint.message.clone()),
        }
    }
}

/// Runs the command.
pub(super) fn run(args: &LintsArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    // With an invalid configuration, the built-in lints are still listed.
    let custom = files::custom_lints(RunOptions::default(), &mut output).unwrap_or_default();
    let built_in = CATALOGUE.iter().zip(ALL).map(|(lint, public)| Row::built_in(lint, public));
    let rows: Vec<Row<'_>> = built_in.chain(custom.iter().map(|lint| Row::custom(lint))).collect();

    let lines = match args.format {
        TableFormat::Text => text(&rows, output.terminal_width()),
        TableFormat::Markdown => markdown(&rows),
        TableFormat::Json => vec![format!("{:#}", serde_json::json!(rows))],
    };
    output.print(lines.join("\n") + "\n");
    output.finish(Status::Success)
}

fn text(rows: &[Row<'_>], terminal: Option<usize>) -> Vec<String> {
    let head = ["lint", "group", "level", "fix", "finds"];
    let cells = rows.iter().map(|row| [row.name, row.group, row.level, row.fix, &row.summary]);
    let rows: Vec<_> = [head].into_iter().chain(cells).map(|row| row.map(str::to_owned)).collect();
    table::lines(&rows, [Align::Left; 5], terminal)
}

/// Returns a Markdown table, which also shows the files that a lint checks.
fn markdown(rows: &[Row<'_>]) -> Vec<String> {
    let line = |cells: [&str; 6]| {
        format!("| {} |", cells.map(|cell| cell.replace('|', "\\|")).join(" | "))
    };
    let mut lines =
        vec![line(["lint", "files", "group", "level", "fix", "finds"]), line(["---"; 6])];
    for Row { name, languages, group, level, fix, summary, .. } in rows {
        lines.push(line([&format!("`{name}`"), &languages.join(", "), group, level, fix, summary]));
    }
    lines
}
