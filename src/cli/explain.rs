//! `rf explain`: prints the page of a lint or a code.

use super::args::{Color, ExplainArgs};
use super::files;
use super::output::Output;
use super::status::Status;
use crate::lint::Declaration;
use crate::lints;
use crate::project::RunOptions;
use crate::project::discovery_error::CODE_PAGES;
use crate::report::page_of;
use crate::rootform::run_time_codes;
use crate::suggest::{did_you_mean, similar_name};

/// Runs the command.
pub(super) fn run(args: &ExplainArgs) -> Status {
    let mut output = Output::new(Color::Auto);
    let name = args.name.as_str();
    let code = name.to_ascii_uppercase();
    let found: Vec<&Declaration> = match Declaration::named(name) {
        Some(_) => lints::CATALOGUE
            .iter()
            .copied()
            .filter(|lint| lints::renamed::refers_to(name, lint))
            .collect(),
        None => Declaration::with_code(&code).collect(),
    };
    if found.is_empty() {
        let page = code_pages().find(|(known, _)| *known == code).map(|(_, page)| page);
        let page = page.or_else(|| page_of(name).map(str::to_owned));
        match page.map_or_else(|| custom_page(name, &mut output), Ok) {
            Ok(page) => output.print_content(page.as_bytes()),
            Err(status) => return output.finish(status),
        }
    }
    for (n, lint) in found.iter().enumerate() {
        if n > 0 {
            output.print("\n");
        }
        output.print(lint.page);
        if !lint.options.is_empty() {
            output.print("\n");
        }
        for option in lint.options {
            output.print(format!("- {}\n", option.describe()));
        }
    }
    output.finish(Status::Success)
}

/// Returns the page of a custom lint of the current directory, or reports that the name is unknown.
fn custom_page(name: &str, output: &mut Output) -> Result<String, Status> {
    let custom = files::custom_lints(RunOptions::default(), output)?;
    custom.iter().find(|lint| lint.name == name).map(|lint| lint.page()).ok_or_else(|| {
        output.error(&unknown(name, custom.iter().map(|lint| lint.name)));
        Status::Usage
    })
}

/// Returns the codes that belong to no lint, with their pages.
fn code_pages() -> impl Iterator<Item = (&'static str, String)> {
    CODE_PAGES
        .into_iter()
        .map(|(code, page)| (code, page.to_owned()))
        .chain(run_time_codes::pages())
}

fn unknown(name: &str, custom: impl Iterator<Item = &'static str>) -> String {
    let names =
        lints::CATALOGUE.iter().flat_map(|lint| std::iter::once(&lint.name).chain(lint.codes));
    let mut names: Vec<&str> =
        names.copied().chain(code_pages().map(|(code, _)| code)).chain(custom).collect();
    names.sort_unstable();
    names.dedup();
    let upper = name.to_ascii_uppercase();
    match similar_name(name, &names).or_else(|| similar_name(&upper, &names)) {
        Some(near) => format!("unknown lint or code `{name}`; {}", did_you_mean(near)),
        None => format!("unknown lint or code `{name}`; run `rf lints` to list all lints"),
    }
}
