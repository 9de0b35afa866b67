//! `rf explain`: prints the page of a lint, a group or a code.

use crate::cli::args::{Color, ExplainArgs};
use crate::cli::files;
use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::diagnostic::lint_aliases::suggest_lint;
use crate::lint::MISTAKES;
use crate::project::catalog::CustomLint;
use crate::project::manual;
use crate::suggest::{did_you_mean, similar_name};
use std::sync::Arc;

/// Runs the command.
pub(crate) fn run(args: &ExplainArgs) -> Status {
    let mut output = CommandOutput::new(Color::Auto);
    let status = match find_page(&args.name, &mut output) {
        Ok(page) => {
            output.print_content(page.as_bytes());
            Status::Success
        }
        Err(status) => status,
    };
    output.finish(status)
}

/// Returns the page for a name, or reports that the name is unknown.
fn find_page(name: &str, output: &mut CommandOutput) -> Result<String, Status> {
    if let Some(page) = manual::built_in_page(name) {
        return Ok(page);
    }

    let custom_lints = files::custom_lints(output)?;
    match custom_lints.iter().find(|lint| lint.name == name) {
        Some(lint) => Ok(lint.page()),
        None if name == CustomLint::GROUP => Ok(manual::custom_group_page(&custom_lints)),
        // A custom lint can have this name, so it comes last.
        None if name == MISTAKES => Ok(manual::mistakes_page()),
        None => Err(output.usage_error(&unknown_name_message(name, &custom_lints))),
    }
}

fn unknown_name_message(name: &str, custom_lints: &[Arc<CustomLint>]) -> String {
    let mut candidates = manual::names_and_codes();
    candidates.extend([MISTAKES, CustomLint::GROUP]);
    candidates.extend(custom_lints.iter().map(|lint| lint.name));
    candidates.sort_unstable();
    candidates.dedup();

    let as_code = name.to_ascii_uppercase();
    match suggest_lint(name, &candidates).or_else(|| similar_name(&as_code, &candidates)) {
        Some(suggestion) => format!("unknown lint or code `{name}`; {}", did_you_mean(suggestion)),
        None => format!("unknown lint or code `{name}`; run `rf lints` to list all lints"),
    }
}
