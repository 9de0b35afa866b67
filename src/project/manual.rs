//! The pages that `rf explain` prints for built-in lints, groups and diagnostic codes.

use super::catalog::CustomLint;
use super::discovery::error::CODE_PAGES;
use crate::diagnostic::Severity;
use crate::diagnostic::lint_aliases;
use crate::languages::rootform::run_time_codes;
use crate::lint::{Group, LintDeclaration};
use crate::lints::CATALOG;
use crate::report::page_of;
use crate::text::on_one_line;
use std::sync::Arc;

/// Returns the page of a lint, a group or a code. A code or a former name can stand for several lints.
pub(crate) fn built_in_page(name: &str) -> Option<String> {
    if let Some(group) = Group::from_name(name) {
        return Some(group_page(group));
    }

    let code = name.to_ascii_uppercase();
    let lint_pages: Vec<String> = if LintDeclaration::named(name).is_some() {
        let lints = CATALOG.iter().filter(|lint| lint_aliases::refers_to(name, lint.name));
        lints.map(|lint| lint_page(lint)).collect()
    } else {
        LintDeclaration::with_code(&code).map(lint_page).collect()
    };
    if !lint_pages.is_empty() {
        return Some(lint_pages.join("\n"));
    }

    match code_pages().find(|(candidate, _)| *candidate == code) {
        Some((_, page)) => Some(page),
        None => page_of(name).map(str::to_owned),
    }
}

/// Returns the names of all built-in lints, and all codes. A code can occur several times.
pub(crate) fn names_and_codes() -> Vec<&'static str> {
    let mut names = Vec::new();
    for lint in CATALOG {
        names.push(lint.name);
        names.extend(lint.codes);
    }
    names.extend(code_pages().map(|(code, _)| code));
    names
}

/// Returns the page of a lint, followed by its options.
fn lint_page(lint: &LintDeclaration) -> String {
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
    let members = CATALOG.iter().filter(|lint| lint.group == group);
    page.extend(members.map(|lint| format!("- `{}`: {}\n", lint.name, lint.summary)));
    page
}

/// Returns the page of the group of custom lints, with a line for each of the `lints`.
pub(crate) fn custom_group_page(lints: &[Arc<CustomLint>]) -> String {
    let mut page = format!(
        "# {}\n\nThe group for the lints in the files that `custom-lints` lists in `rf-lint.toml`.\n\n",
        CustomLint::GROUP
    );
    if lints.is_empty() {
        page.push_str("There are none in this directory.\n");
    }
    for lint in lints {
        page.extend(["- `", lint.name, "`: ", &on_one_line(lint.message.clone()), "\n"]);
    }
    page
}

/// Returns the definition of a likely mistake, with the lints that it leaves out.
pub(crate) fn mistakes_page() -> String {
    let list = |severity| -> String {
        CATALOG
            .iter()
            .filter(|lint| lint.group == Group::Suspicious && lint.severity == severity)
            .flat_map(|lint| ["- `", lint.name, "`\n"])
            .collect()
    };

    format!(
        include_str!("mistakes.md"),
        low_priority = list(Severity::Advice),
        cautions = list(Severity::Caution),
    )
}

/// Returns the codes that belong to no lint, with their pages.
fn code_pages() -> impl Iterator<Item = (&'static str, String)> {
    let discovery_pages = CODE_PAGES.into_iter().map(|(code, page)| (code, page.to_owned()));
    discovery_pages.chain(run_time_codes::pages())
}
