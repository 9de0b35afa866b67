//! The rules of a SARIF report, which describe the lints.

use super::objects::{
    MultiformatMessage, ReportingConfiguration, ReportingDescriptor, RuleProperties, SarifText,
};
use crate::diagnostic::Level;
use crate::languages::lint_files::custom::CustomLint;
use crate::lint::LintDeclaration;
use crate::lints;
use crate::report::list::to_json;
use crate::report::{unchecked, unformatted};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the JSON of each rule. The built-in lints come first, since results refer to them by their index.
pub(super) fn serialize_all(custom: &[Arc<CustomLint>]) -> Vec<String> {
    let mut rules: Vec<String> =
        lints::CATALOG.iter().map(|lint| to_json(&built_in_rule(lint))).collect();

    for (name, summary, page) in [
        (unchecked::NAME, "file that cannot be read", unchecked::PAGE),
        (unformatted::NAME, "file that is not formatted", unformatted::PAGE),
    ] {
        rules.push(to_json(&plain_rule(name, summary, page, Level::Deny)));
    }

    // Several configurations can define a name.
    let custom_by_name: BTreeMap<_, _> = custom.iter().map(|lint| (lint.name, lint)).collect();
    for (name, lint) in custom_by_name {
        rules.push(to_json(&plain_rule(name, &lint.message, &lint.page(), lint.level)));
    }
    rules
}

fn built_in_rule(lint: &LintDeclaration) -> ReportingDescriptor<'static> {
    let mut tags = vec![lint.group.name()];
    tags.extend(lint.codes.iter().copied());

    ReportingDescriptor {
        full_description: SarifText { text: full_description(lint) },
        properties: RuleProperties { tags },
        ..plain_rule(lint.name, lint.summary, lint.page, lint.group.default_level())
    }
}

/// Returns a rule without tags, whose description is its summary.
fn plain_rule<'a>(
    id: &'static str,
    summary: &'a str,
    page: &'a str,
    level: Level,
) -> ReportingDescriptor<'a> {
    ReportingDescriptor {
        id,
        short_description: SarifText { text: summary },
        full_description: SarifText { text: summary.to_owned() },
        help: MultiformatMessage { text: page, markdown: page },
        default_configuration: ReportingConfiguration {
            enabled: level != Level::Allow,
            level: level.word(),
        },
        properties: RuleProperties { tags: Vec::new() },
    }
}

/// Returns the first paragraph of the page of a lint, or its summary if that paragraph only
/// introduces a list.
fn full_description(lint: &LintDeclaration) -> String {
    let lines: Vec<&str> = lint
        .page
        .lines()
        .skip_while(|line| line.is_empty() || line.starts_with('#'))
        .take_while(|line| !line.is_empty())
        .collect();

    let paragraph = lines.join(" ");
    if paragraph.ends_with('.') { paragraph } else { lint.summary.to_owned() }
}
