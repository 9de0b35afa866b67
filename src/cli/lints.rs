//! `rf lints`: prints a table of all lints.

use super::args::{Color, LintsArgs, TableFormat};
use super::output::Output;
use super::status::Status;
use crate::lint::Declaration;
use crate::lints::{ALL, CATALOGUE};
use serde_json::json;
use std::fmt::Write as _;

/// Runs the command.
pub(super) fn run(args: &LintsArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    output.print(match args.format {
        TableFormat::Text => text(),
        TableFormat::Markdown => markdown(),
        TableFormat::Json => json(),
    });
    output.finish(Status::Success)
}

fn row(lint: &Declaration) -> [&'static str; 5] {
    [lint.name, lint.group.name(), lint.group.default_level().name(), lint.fix.name(), lint.summary]
}

/// Returns the languages in which a lint reports something.
fn languages(lint: &Declaration) -> Vec<&'static str> {
    lint.languages.iter().map(|language| language.name()).collect()
}

const HEAD: [&str; 5] = ["lint", "group", "level", "fix", "finds"];

fn text() -> String {
    let rows: Vec<_> =
        std::iter::once(HEAD).chain(CATALOGUE.iter().map(|lint| row(lint))).collect();
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..4).map(width).collect();
    let mut out = String::new();
    for row in &rows {
        for (cell, width) in row.iter().zip(&widths) {
            // Writing into a string does not fail.
            let _ = write!(out, "{cell:width$}  ");
        }
        out.push_str(row[4]);
        out.push('\n');
    }
    out
}

/// Returns the table for the documentation, which also shows the files that a lint checks.
fn markdown() -> String {
    let mut out = String::new();
    let mut line = |cells: &[String]| {
        // Writing into a string does not fail.
        let _ = writeln!(out, "| {} |", cells.join(" | "));
    };
    let head = ["lint", "files", "group", "level", "fix", "finds"];
    line(&head.map(str::to_owned));
    line(&head.map(|_| "---".to_owned()));
    for lint in CATALOGUE {
        let [name, group, level, fix, summary] = row(lint);
        let name = format!("`{name}`");
        let cells = [name.as_str(), &languages(lint).join(", "), group, level, fix, summary];
        line(&cells.map(|cell| cell.replace('|', "\\|")));
    }
    out
}

fn json() -> String {
    let rows = CATALOGUE.iter().zip(ALL).map(|(lint, public)| {
        json!({
            "name": lint.name,
            "group": lint.group.name(),
            "level": lint.group.default_level().name(),
            "codes": lint.codes,
            "scope": public.scope.name(),
            "languages": languages(lint),
            "fix": lint.fix.name(),
            "summary": lint.summary,
        })
    });
    format!("{:#}\n", serde_json::Value::Array(rows.collect()))
}
