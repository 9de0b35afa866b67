//! `rf explain`: prints the page of a lint, a group or a code.

use super::args::{Color, ExplainArgs};
use super::files;
use super::output::Output;
use super::status::Status;
use crate::lint::{Declaration, Group};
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

    let page = match built_in_page(name) {
        Some(page) => page,
        None => match custom_page(name, &mut output) {
            Ok(page) => page,
            Err(status) => return output.finish(status),
        },
    };
    output.print_content(page.as_bytes());
    output.finish(Status::Success)
}

/// Returns the page of a lint, a group or a code. A code or an old name can stand for several lints.
fn built_in_page(name: &str) -> Option<String> {
    if let Some(group) = Group::from_name(name) {
        return Some(group_page(group));
    }

    let code = name.to_ascii_uppercase();
    let pages: Vec<String> = if Declaration::named(name).is_some() {
        let named = lints::CATALOGUE.iter().filter(|lint| lints::renamed::refers_to(name, lint));
        named.map(|lint| lint_page(lint)).collect()
    } else {
        Declaration::with_code(&code).map(lint_page).collect()
    };
    if !pages.is_empty() {
        return Some(pages.join("\n"));
    }

    match code_pages().find(|(known, _)| *known == code) {
        Some((_, page)) => Some(page),
        None => page_of(name).map(str::to_owned),
    }
}

/// Returns the page of a lint, followed by its options.
fn lint_page(lint: &Declaration) -> String {
    let mut page = lint.page.to_owned();
    if !lint.options.is_empty() {
        page.push('\n');
    }
    page.extend(lint.options.iter().map(|option| format!("- {}\n", option.describe())));
    page
}

/// Returns the purpose and the default level of a group, and a line for each of its lints.
fn group_page(group: Group) -> String {
    let mut page = format!(
        "# {}\n\nThe group for {}.\nIts default level is `{}`.\n\n",
        group.name(),
        group.about(),
        group.default_level().name(),
    );
    let members = lints::CATALOGUE.iter().filter(|lint| lint.group == group);
    page.extend(members.map(|lint| format!("- `{}`: {}\n", lint.name, lint.summary)));
    page
}

/// Returns the page of a custom lint of the current directory, or reports that the name is unknown.
fn custom_page(name: &str, output: &mut Output) -> Result<String, Status> {
    let custom = files::custom_lints(RunOptions::default(), output)?;
    match custom.iter().find(|lint| lint.name == name) {
        Some(lint) => Ok(lint.page()),
        None => Err(output.usage_error(&unknown(name, custom.iter().map(|lint| lint.name)))),
    }
}

/// Returns the codes that belong to no lint, with their pages.
fn code_pages() -> impl Iterator<Item = (&'static str, String)> {
    let written = CODE_PAGES.into_iter().map(|(code, page)| (code, page.to_owned()));
    written.chain(run_time_codes::pages())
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
