//! The values of the options of lints, such as `percent` of `near-limit`, and how lints read them.

use crate::config::{OptionDefault, OptionEntry, OptionValue};
use crate::syntax::pattern;
use regex::Regex;

/// The options that are set for a file. All other options have their default values.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Options(Vec<SetOption>);

/// An option that the configuration sets.
#[derive(Clone, PartialEq, Debug)]
struct SetOption {
    lint: &'static str,
    name: &'static str,
    value: OptionValue,
}

impl Options {
    /// Sets an option of a lint, or replaces its value.
    pub(crate) fn set(&mut self, lint: &'static str, name: &'static str, value: OptionValue) {
        self.0.retain(|option| (option.lint, option.name) != (lint, name));
        self.0.push(SetOption { lint, name, value });
    }

    /// Returns the options of a lint, which declares `entries`.
    pub(crate) fn of_lint(
        &self,
        lint: &'static str,
        entries: &'static [OptionEntry],
    ) -> LintOptions<'_> {
        LintOptions { configured: self, lint, entries }
    }
}

/// The options of one lint, with their defaults.
#[derive(Clone, Copy)]
pub(crate) struct LintOptions<'a> {
    /// The options that the configuration sets, for all lints.
    configured: &'a Options,
    lint: &'static str,
    entries: &'static [OptionEntry],
}

impl<'a> LintOptions<'a> {
    /// Returns the options for a step that is not the pass of a lint, and so declares no options.
    pub(crate) const fn none(configured: &'a Options) -> Self {
        Self { configured, lint: "", entries: &[] }
    }

    /// Returns the value of an integer option, or 0 if the lint does not have it.
    pub(crate) fn integer(self, name: &str) -> i64 {
        match (self.value(name), self.default(name)) {
            (Some(OptionValue::Integer(value)), _)
            | (_, Some(OptionDefault::Integer { value, .. })) => *value,
            _ => 0,
        }
    }

    /// Returns the value of a string option, or an empty string if the lint does not have it.
    pub(crate) fn text(self, name: &str) -> &'a str {
        match (self.value(name), self.default(name)) {
            (Some(OptionValue::String(value)), _) => value,
            (_, Some(OptionDefault::OneOf { value, .. })) => value,
            _ => "",
        }
    }

    /// Returns the regular expression in an option, if it is set.
    pub(crate) fn pattern(self, name: &str) -> Option<Regex> {
        let text = self.text(name);
        if text.is_empty() { None } else { pattern::compile(text).ok() }
    }

    /// Returns the value of an option, if the configuration sets it.
    fn value(self, name: &str) -> Option<&'a OptionValue> {
        let option = self
            .configured
            .0
            .iter()
            .find(|option| option.lint == self.lint && option.name == name)?;
        Some(&option.value)
    }

    fn default(self, name: &str) -> Option<&'static OptionDefault> {
        let entry = self.entries.iter().find(|entry| entry.name == name)?;
        Some(&entry.default)
    }
}
