//! Reading the [`Options`] of lints from a configuration, and validating them.
//!
//! ```toml
//! [lints]
//! near-limit = { percent = 90 }
//! ```

use super::{LintDeclaration, known_names};
use crate::config::{Config, ConfigError, LintSetting, OptionDefault, OptionEntry, OptionValue};
use crate::diagnostic::lint_aliases;
use crate::languages::interface::Options;
use crate::lints::{self};
use crate::syntax::pattern;
use crate::text::listed;
use std::path::Path;

impl Options {
    /// Returns the options in `config`, which must be valid, for the file at the absolute `path`.
    pub(crate) fn of(config: &Config, path: &Path) -> Self {
        let mut options = Self::default();
        if config.all_lints().all(|setting| setting.options.is_empty()) {
            return options;
        }

        for lint in lints::CATALOG.iter().filter(|lint| !lint.options.is_empty()) {
            let settings = config.lints_for(path).filter(|setting| is_for_lint(setting, lint));
            for option in settings.flat_map(|setting| &setting.options) {
                if let Some(entry) = find_entry(lint, &option.name.value) {
                    options.set(lint.name, entry.name, option.value.value.clone());
                }
            }
        }
        options
    }
}

/// Reports options in `config` that do not exist or have an invalid value.
pub(crate) fn check_options(config: &Config) -> Vec<ConfigError> {
    let mut errors = Vec::new();
    for name in known_names().chain(lint_aliases::accepted_aliases()) {
        let options = LintDeclaration::named(name).into_iter().flat_map(|lint| lint.options);
        let declared: Vec<_> = options.map(|option| (option.name, option.kind())).collect();
        errors.extend(config.check_options(name, &declared));
    }

    errors.extend(lints::CATALOG.iter().flat_map(|lint| check_values(config, lint)));
    errors
}

/// Reports the options of `lint` whose value has the right type, but is not valid.
fn check_values(config: &Config, lint: &LintDeclaration) -> Vec<ConfigError> {
    let mut errors = Vec::new();
    let settings = config.all_lints().filter(|setting| is_for_lint(setting, lint));
    for option in settings.flat_map(|setting| &setting.options) {
        if let Some(entry) = find_entry(lint, &option.name.value)
            && let Some(message) = invalid_value_message(entry, &option.value.value)
        {
            errors.push(config.error(option.value.span, message));
        }
    }
    errors
}

/// Returns a message if `value` is not among the valid values of the option `entry`.
fn invalid_value_message(entry: &OptionEntry, value: &OptionValue) -> Option<String> {
    let name = entry.name;
    match (&entry.default, value) {
        (OptionDefault::Integer { within, .. }, OptionValue::Integer(value))
            if !within.contains(value) =>
        {
            let first = within.start();
            let last = within.end();
            Some(format!("`{name}` must be from {first} to {last}, found {value}"))
        }
        // An option without a list of values is a regular expression.
        (OptionDefault::OneOf { among: [], .. }, OptionValue::String(value)) => {
            let reason = pattern::compile(value).err()?;
            Some(format!("invalid regular expression in `{name}`: {reason}"))
        }
        (OptionDefault::OneOf { among, .. }, OptionValue::String(value))
            if !among.contains(&value.as_str()) =>
        {
            Some(format!("`{name}` must be {}, found `{value}`", listed(among, "or")))
        }
        _ => None,
    }
}

/// Checks whether a setting has the current or a former name of `lint`.
fn is_for_lint(setting: &LintSetting, lint: &LintDeclaration) -> bool {
    lint_aliases::current_lint_name(&setting.name.value) == lint.name
}

/// Returns the declaration of the option `name` of `lint`.
fn find_entry<'a>(lint: &'a LintDeclaration, name: &str) -> Option<&'a OptionEntry> {
    lint.options.iter().find(|entry| entry.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::{in_project, parse_valid};

    fn percent(text: &str, path: &str) -> i64 {
        let config = parse_valid(text);
        assert!(check_options(&config).is_empty(), "{text}");
        let options = Options::of(&config, &in_project(path));
        LintDeclaration::named("near-limit").unwrap().options_in(&options).integer("percent")
    }

    #[test]
    fn unset_options_have_their_default() {
        assert_eq!(percent("", "a.rf.hcl"), 80);
        assert_eq!(percent("lints.near-limit = \"deny\"", "a.rf.hcl"), 80);
        let text = "lints.near-limit = { percent = 90 }\n\
                    [[overrides]]\nfiles = [\"x/**\"]\nlints = { near-limit = { percent = 50 } }\n";
        assert_eq!(percent(text, "a.rf.hcl"), 90);
        assert_eq!(percent(text, "x/a.rf.hcl"), 50);
    }

    #[test]
    fn invalid_options_are_reported() {
        for (text, message) in [
            ("near-limit = { percent = 0 }", "`percent` must be from 1 to 100, found 0"),
            (
                "near-limit = { percent = \"x\" }",
                "wrong type for `percent`: expected an integer, found a string",
            ),
            ("near-limit = { per-cent = 1 }", "unknown option `per-cent` for `near-limit`"),
            (
                "naming-convention = { format = \"camel\" }",
                "`format` must be `snake_case`, `mixed_snake_case` or `kebab-case`, found `camel`",
            ),
            ("byte-order-mark = { percent = 1 }", "unknown option `percent` for `byte-order-mark`"),
            ("style = { level = \"warn\", percent = 1 }", "unknown option `percent` for `style`"),
        ] {
            let errors = check_options(&parse_valid(&format!("[lints]\n{text}\n")));
            let messages: Vec<_> = errors.iter().map(|error| error.message.as_str()).collect();
            assert_eq!(messages, [message], "{text}");
        }
    }
}
