//! `rf lints`: prints a table of all lints.

use crate::cli::args::{Color, LintsArgs, TableFormat};
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::project::catalog::{LintRow, lint_rows};
use crate::report::wrapped;
use crate::source::file_types::Language;
use indexmap::IndexMap;

/// Runs the command.
pub(crate) fn run(args: &LintsArgs) -> Status {
    let mut output = CommandOutput::new(Color::Auto);

    // With an invalid configuration, the built-in lints are still listed.
    let custom_lints = files::custom_lints(&mut output).unwrap_or_default();
    let lints = lint_rows(&custom_lints, args.language.as_deref().and_then(Language::named));

    let text = match args.format {
        TableFormat::Text => text_table(&lints, output.terminal_width()),
        TableFormat::Markdown => markdown_table(&lints),
        TableFormat::Json => format!("{:#}", serde_json::json!(lints)),
    };
    output.print(text + "\n");

    if args.format == TableFormat::Text {
        output.print_error(
            "\nreports also use the names `unformatted-file` and `unchecked-file`, which are not lints\n",
        );

        let total = lint_rows(&custom_lints, None).len();
        output.print_error(&match args.language {
            Some(_) => {
                format!("{} of {total} lints; run `rf explain NAME` for details\n", lints.len())
            }
            None => format!("{total} lints; --language NAME lists those of one language\n"),
        });
    }
    output.finish(Status::Success)
}

/// Returns the lints below a heading for each group and default level.
fn text_table(lints: &[LintRow<'_>], terminal_width: Option<usize>) -> String {
    let name_width = lints.iter().map(|lint| lint.name.len()).max().unwrap_or(0);
    let summary_column = name_width + 4;
    let summary_width = terminal_width.unwrap_or(usize::MAX).saturating_sub(summary_column);
    let line_break = format!("\n{:summary_column$}", "");

    let mut sections: IndexMap<_, Vec<_>> = IndexMap::new();
    for LintRow { name, group, level, fix, summary, .. } in lints {
        let mark = if fix.is_empty() { "" } else { " [fix]" };
        let summary =
            wrapped(&format!("{summary}{mark}"), summary_width).replace('\n', &line_break);
        sections
            .entry((group, level))
            .or_default()
            .push(format!("  {name:name_width$}  {summary}"));
    }

    let mut paragraphs = Vec::new();
    for ((group, level), rows) in sections {
        paragraphs.push(format!("{group} ({level})\n{}", rows.join("\n")));
    }
    paragraphs.join("\n\n")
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
