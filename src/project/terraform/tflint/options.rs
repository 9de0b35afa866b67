//! Converts the settings of single rules to the options of lints.

use super::naming::naming_options;
use super::settings::TflintSettings;
use crate::lints::{missing_description, unpinned_module};
use std::collections::BTreeSet;

/// The value for an option of a lint.
pub(super) struct ConvertedOption {
    pub(super) lint: &'static str,
    pub(super) name: &'static str,
    pub(super) value: String,
}

impl ConvertedOption {
    pub(super) fn new(lint: &'static str, name: &'static str, value: &str) -> Self {
        Self { lint, name, value: value.to_owned() }
    }
}

/// Returns the options with which the lints report the same problems as the `enabled_rules`.
pub(super) fn lint_options(
    settings: &mut TflintSettings,
    enabled_rules: &BTreeSet<&str>,
) -> Vec<ConvertedOption> {
    let mut options = module_options(settings, enabled_rules);
    options.extend(description_options(enabled_rules));
    options.extend(naming_options(settings));
    options
}

/// Returns the options of `unpinned-module`. It replaces two rules, and the value `any` turns one of them off.
///
/// ```hcl
/// rule "terraform_module_pinned_source" {
///   style            = "semver"
///   default_branches = ["dev"]
/// }
///
/// rule "terraform_module_version" {
///   exact = true
/// }
/// ```
fn module_options(
    settings: &mut TflintSettings,
    enabled_rules: &BTreeSet<&str>,
) -> Vec<ConvertedOption> {
    let mut options = Vec::new();
    let mut set = |name, value: &str| {
        options.push(ConvertedOption::new(unpinned_module::NAME, name, value));
    };

    let style =
        settings.take_keyword("rule.terraform_module_pinned_source.style", &["flexible", "semver"]);
    if !enabled_rules.contains("terraform_module_pinned_source") {
        set("revisions", "any");
    } else if style == Some("semver") {
        set("revisions", "semver");
    }

    let is_exact = settings.take_flag("rule.terraform_module_version.exact") == Some(true);
    if !enabled_rules.contains("terraform_module_version") {
        set("versions", "any");
    } else if is_exact {
        set("versions", "exact");
    }

    let branches = settings
        .take_list("rule.terraform_module_pinned_source.default_branches", |branch| {
            Some(regex::escape(branch))
        });
    if let Some(branches) = branches {
        set("branches", &format!("^({})$", branches.join("|")));
    }

    options
}

/// Returns the options of `missing-description`. It replaces two rules, and can be limited to either one.
fn description_options(enabled_rules: &BTreeSet<&str>) -> Vec<ConvertedOption> {
    let limit_to = |blocks| ConvertedOption::new(missing_description::NAME, "terraform", blocks);

    let mut options = Vec::new();
    if !enabled_rules.contains("terraform_documented_outputs") {
        options.push(limit_to("variables"));
    }
    if !enabled_rules.contains("terraform_documented_variables") {
        options.push(limit_to("outputs"));
    }
    options
}
