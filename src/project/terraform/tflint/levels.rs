//! Converts the rules that `tflint` runs to the levels of lints.
//!
//! ```hcl
//! plugin "terraform" {
//!   enabled = true
//!   preset  = "recommended"
//! }
//!
//! rule "terraform_comment_syntax" {
//!   enabled = true
//! }
//! ```

use super::options::{ConvertedOption, lint_options};
use super::settings::TflintSettings;
use crate::diagnostic::Level;
use crate::lint::{Group, LintDeclaration};
use crate::lints::{
    full_module_clone, legacy_provider_requirement, missing_required_version, unpinned_provider,
};
use crate::quoting::toml_string;
use std::collections::{BTreeMap, BTreeSet};

/// The rules that `tflint` applies to every module, with the lints that need `modules = "all"` for that.
const RULES_FOR_ALL_MODULES: [(&str, &str); 2] = [
    ("terraform_required_providers", unpinned_provider::NAME),
    ("terraform_required_version", missing_required_version::NAME),
];

/// The settings that can turn off one of the two lints of `terraform_required_providers`.
const PROVIDER_SWITCHES: [(&str, &str); 2] = [
    ("rule.terraform_required_providers.source", legacy_provider_requirement::NAME),
    ("rule.terraform_required_providers.version", unpinned_provider::NAME),
];

/// Returns the lines of `[lints]`.
pub(super) fn lint_lines(settings: &mut TflintSettings) -> String {
    // All modules are only checked if the configuration names the rule. `enabled_rules` removes these settings.
    let mut named_rules = RULES_FOR_ALL_MODULES.to_vec();
    named_rules.retain(|(rule, _)| settings.contains(&format!("rule.{rule}.enabled")));

    let enabled_rules = enabled_rules(settings);
    let mut options = lint_options(settings, &enabled_rules);
    for (rule, lint) in named_rules {
        if enabled_rules.contains(rule) {
            options.push(ConvertedOption::new(lint, "modules", "all"));
        }
    }

    let enabled_lints = enabled_lints(settings, &enabled_rules);
    let forbidden_lints = forbidden_lints(settings, &enabled_rules);
    let group_by_lint: BTreeMap<_, _> =
        LintDeclaration::by_tflint_rule().map(|(_, lint)| (lint.name, lint.group)).collect();

    let mut lines = String::new();
    for (name, group) in group_by_lint {
        let default = group.default_level();
        let line = if enabled_lints.contains(name) {
            let level = if forbidden_lints.contains(name) {
                Level::Forbid
            } else {
                default.max(Level::Warn)
            };
            lint_line(name, level, default, &options)
        } else {
            lint_line(name, Level::Allow, default, &[])
        };
        lines.extend(line);
    }
    lines
}

/// A set of rules that `tflint` runs unless they are disabled by name.
#[derive(Clone, Copy)]
enum RulePreset {
    All,
    Recommended,
}

impl RulePreset {
    fn from_name(name: &str) -> Option<Self> {
        match name {
            "all" => Some(Self::All),
            "recommended" => Some(Self::Recommended),
            _ => None,
        }
    }

    /// Checks whether the preset has the rule for a lint.
    fn includes(self, lint: &LintDeclaration) -> bool {
        match self {
            Self::All => lint.name != full_module_clone::NAME,
            Self::Recommended => lint.group != Group::Pedantic,
        }
    }
}

/// Returns the names of the rules that `tflint` runs.
fn enabled_rules(settings: &mut TflintSettings) -> BTreeSet<&'static str> {
    let plugin_switch = settings.take_flag("plugin.terraform.enabled");
    let is_plugin_disabled = plugin_switch == Some(false);
    let is_opt_in = settings.take_flag("config.disabled_by_default") == Some(true);
    let named_preset =
        settings.take("plugin.terraform.preset", |value| RulePreset::from_name(value.as_str()?));

    let preset = match named_preset {
        Some(preset) => Some(preset),
        None if is_opt_in => None,
        // A `plugin` block without a preset enables all rules.
        None if plugin_switch.is_some() => Some(RulePreset::All),
        None => Some(RulePreset::Recommended),
    };

    // A setting can only be taken once, so a rule with two lints is only visited with the last one.
    let lint_by_rule: BTreeMap<_, _> = LintDeclaration::by_tflint_rule().collect();

    let mut enabled = BTreeSet::new();
    for (rule, lint) in lint_by_rule {
        let is_in_preset = preset.is_some_and(|preset| preset.includes(lint));
        let is_enabled =
            settings.take_flag(&format!("rule.{rule}.enabled")).unwrap_or(is_in_preset);
        if is_enabled && !is_plugin_disabled {
            enabled.insert(rule);
        }
    }
    enabled
}

/// Returns the names of the lints that are on. A lint is on if any of its rules is.
fn enabled_lints(
    settings: &mut TflintSettings,
    enabled_rules: &BTreeSet<&str>,
) -> BTreeSet<&'static str> {
    let mut lints: BTreeSet<_> = LintDeclaration::by_tflint_rule()
        .filter(|(rule, _)| enabled_rules.contains(rule))
        .map(|(_, lint)| lint.name)
        .collect();

    for (switch, lint) in PROVIDER_SWITCHES {
        if settings.take_flag(switch) == Some(false) {
            lints.remove(lint);
        }
    }
    lints
}

/// Returns the names of the lints for the enabled rules that have `ignorable = false`.
fn forbidden_lints(
    settings: &mut TflintSettings,
    enabled_rules: &BTreeSet<&str>,
) -> BTreeSet<&'static str> {
    let mut rules: BTreeSet<_> = LintDeclaration::by_tflint_rule().map(|(rule, _)| rule).collect();
    rules.retain(|rule| {
        settings.take_flag(&format!("rule.{rule}.ignorable")) == Some(false)
            && enabled_rules.contains(rule)
    });

    LintDeclaration::by_tflint_rule()
        .filter(|(rule, _)| rules.contains(rule))
        .map(|(_, lint)| lint.name)
        .collect()
}

/// Returns the line for a lint, unless it would only repeat the default. `options` can be those of any lint.
fn lint_line(
    lint: &str,
    level: Level,
    default: Level,
    options: &[ConvertedOption],
) -> Option<String> {
    let entries: Vec<_> = options
        .iter()
        .filter(|option| option.lint == lint)
        .map(|option| format!("{} = {}", option.name, toml_string(&option.value)))
        .collect();

    if !entries.is_empty() {
        Some(format!("{lint} = {{ level = \"{}\", {} }}\n", level.name(), entries.join(", ")))
    } else if level != default {
        Some(format!("{lint} = \"{}\"\n", level.name()))
    } else {
        None
    }
}
