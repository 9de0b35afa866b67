//! Levels and options of lints in the configuration: finding those that apply to a file, and
//! validating their names. The existing lints and groups are passed by the caller.

use super::{Config, ConfigError, Located};
use crate::diagnostic::Level;
use crate::diagnostic::lint_aliases::suggest_lint;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::listed;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

/// The option that every lint and group has, besides its level.
pub(super) const FIX: &str = "fix";

/// An entry of `[lints]`, or of `lints` in an override.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LintSetting {
    /// The name of a lint or group, or another name for several lints.
    pub(crate) name: Located<String>,
    /// The level; `None` if the entry only sets options.
    pub(crate) level: Option<Level>,
    /// The options, in the order of the file.
    pub(crate) options: Vec<LintOption>,
}

impl LintSetting {
    /// Returns the value of `fix`, which says whether the fixes of its lints are offered.
    pub(crate) fn fix(&self) -> Option<bool> {
        let option = self.options.iter().find(|option| option.name.value == FIX)?;
        match option.value.value {
            OptionValue::Bool(offers_fixes) => Some(offers_fixes),
            _ => None,
        }
    }
}

/// The entries of one table, such as `[lints]`.
#[derive(Clone)]
pub(crate) struct LintTable {
    /// The path of its configuration, as it is shown.
    pub(crate) source: PathBuf,
    pub(crate) entries: Vec<LintSetting>,
}

/// An option of a lint.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LintOption {
    /// The name.
    pub(crate) name: Located<String>,
    /// The value.
    pub(crate) value: Located<OptionValue>,
}

/// Value of an option.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum OptionValue {
    /// `true` or `false`
    Bool(bool),
    /// An integer.
    Integer(i64),
    /// A string.
    String(String),
    /// A list of strings.
    Strings(Vec<Located<String>>),
}

/// Type of an option.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum OptionKind {
    /// `true` or `false`
    Bool,
    /// An integer.
    Integer,
    /// A string.
    String,
    /// A list of strings, which may be empty.
    Strings,
}

impl OptionKind {
    /// Returns the type as messages name it.
    pub(crate) const fn describe(self) -> &'static str {
        match self {
            Self::Bool => "a boolean",
            Self::Integer => "an integer",
            Self::String => "a string",
            Self::Strings => "an array of strings",
        }
    }
}

impl OptionValue {
    /// Returns the type of the value.
    pub(crate) const fn kind(&self) -> OptionKind {
        match self {
            Self::Bool(_) => OptionKind::Bool,
            Self::Integer(_) => OptionKind::Integer,
            Self::String(_) => OptionKind::String,
            Self::Strings(_) => OptionKind::Strings,
        }
    }
}

/// Description of an option of a lint.
#[derive(Debug)]
pub(crate) struct OptionEntry {
    /// The name.
    pub(crate) name: &'static str,
    /// The default value.
    pub(crate) default: OptionDefault,
    /// A short description.
    pub(crate) about: &'static str,
}

/// Default value of an option, with the range of valid values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum OptionDefault {
    /// An integer.
    Integer {
        /// The default.
        value: i64,
        /// The valid values.
        within: RangeInclusive<i64>,
    },
    /// One of several strings.
    OneOf {
        /// The default.
        value: &'static str,
        /// The valid values. If there are none, the value is a regular expression.
        among: &'static [&'static str],
    },
}

impl OptionEntry {
    /// Creates an option that is one of several strings, by default the first.
    pub(crate) const fn one_of(
        name: &'static str,
        among: &'static [&'static str],
        about: &'static str,
    ) -> Self {
        Self { name, default: OptionDefault::OneOf { value: among[0], among }, about }
    }

    /// Creates an option that is a regular expression, or empty if it is not set.
    pub(crate) const fn pattern(name: &'static str, about: &'static str) -> Self {
        Self { name, default: OptionDefault::OneOf { value: "", among: &[] }, about }
    }

    /// Returns the type of the option.
    pub(crate) const fn kind(&self) -> OptionKind {
        match self.default {
            OptionDefault::Integer { .. } => OptionKind::Integer,
            OptionDefault::OneOf { .. } => OptionKind::String,
        }
    }

    /// Returns a description on one line, with name, default, range and meaning.
    pub(crate) fn describe(&self) -> String {
        let Self { name, about, .. } = self;
        match &self.default {
            OptionDefault::Integer { value, within } => format!(
                "`{name}` (an integer from {} to {}, default {value}): {about}",
                within.start(),
                within.end()
            ),
            OptionDefault::OneOf { among: [], .. } => {
                format!("`{name}` (a regular expression): {about}")
            }
            OptionDefault::OneOf { value, among } => {
                format!("`{name}` ({}, default `{value}`): {about}", listed(among, "or"))
            }
        }
    }
}

impl Config {
    /// Returns the entries that apply to the file at the absolute `path`, in the order in which
    /// they apply: `[lints]`, then each matching override.
    pub(crate) fn lints_for<'c>(&'c self, path: &Path) -> impl Iterator<Item = &'c LintSetting> {
        let path = self.for_globs(path).to_owned();
        let overrides =
            self.settings.overrides.iter().filter(move |rule| rule.files.matches(&path));
        self.settings.lints.iter().chain(overrides.flat_map(|rule| &rule.lints))
    }

    /// Returns the names and levels that apply to the file at the absolute `path`. Later ones take
    /// precedence.
    pub(crate) fn levels_for<'c>(&'c self, path: &Path) -> Vec<(&'c str, Level)> {
        self.lints_for(path)
            .filter_map(|lint| Some((lint.name.value.as_str(), lint.level?)))
            .collect()
    }

    /// Returns all entries, for any file, in the order of the file.
    pub(crate) fn all_lints(&self) -> impl Iterator<Item = &LintSetting> {
        let overrides = self.settings.overrides.iter().flat_map(|rule| &rule.lints);
        self.settings.lints.iter().chain(overrides)
    }

    /// Returns an error for each entry whose name is not among the `known_names` of lints and groups.
    pub(crate) fn check_names(&self, known_names: &[&str]) -> Vec<ConfigError> {
        let mut errors = Vec::new();
        for lint in self.all_lints() {
            let name = lint.name.value.as_str();
            if known_names.contains(&name) {
                continue;
            }

            let help = match suggest_lint(name, known_names) {
                _ if let Some(help) = help_for_per_file_ignores(name) => help,
                Some(similar) => did_you_mean(similar),
                None => "run `rf lints` to list all lints and groups".to_owned(),
            };
            errors.push(self.error(lint.name.span, format!("unknown lint `{name}`")).help(help));
        }
        errors
    }

    /// Returns an error for each of the `fixed` lints, whose level is always deny, that is set to
    /// a lower level.
    pub(crate) fn check_levels(&self, fixed: &[&str]) -> Vec<ConfigError> {
        self.all_lints()
            .filter(|lint| lint.level.is_some_and(|level| level < Level::Deny))
            .filter(|lint| fixed.contains(&lint.name.value.as_str()))
            .map(|lint| {
                let message = format!("`{}` is always reported as an error", lint.name.value);
                self.error(lint.name.span, message).help("remove this setting")
            })
            .collect()
    }

    /// Returns an error for each option of the lint `name` that is not among its `options`, or has
    /// a value of the wrong type.
    pub(crate) fn check_options(
        &self,
        name: &str,
        options: &[(&str, OptionKind)],
    ) -> Vec<ConfigError> {
        let valid_options = [&[(FIX, OptionKind::Bool)], options].concat();

        self.all_lints()
            .filter(|lint| lint.name.value == name)
            .flat_map(|lint| &lint.options)
            .filter_map(|option| self.check_option(name, option, &valid_options))
            .collect()
    }

    fn check_option(
        &self,
        lint: &str,
        option: &LintOption,
        valid_options: &[(&str, OptionKind)],
    ) -> Option<ConfigError> {
        let name = &option.name.value;
        let Some(&(_, expected)) = valid_options.iter().find(|(valid_name, _)| valid_name == name)
        else {
            return Some(self.unknown_option(lint, option, valid_options));
        };

        let actual = option.value.value.kind();
        if actual == expected {
            return None;
        }

        let message = format!(
            "wrong type for `{name}`: expected {}, found {}",
            expected.describe(),
            actual.describe()
        );
        Some(self.error(option.value.span, message))
    }

    fn unknown_option(
        &self,
        lint: &str,
        option: &LintOption,
        valid_options: &[(&str, OptionKind)],
    ) -> ConfigError {
        let mut valid_keys = vec!["level"];
        valid_keys.extend(valid_options.iter().map(|(name, _)| *name));

        let name = &option.name.value;
        let help = match similar_name(name, &valid_keys) {
            Some(similar) => did_you_mean(similar),
            None => format!("use {}", listed(&valid_keys, "or")),
        };
        self.error(option.name.span, format!("unknown option `{name}` for `{lint}`")).help(help)
    }
}

/// Returns the help for ruff's `per-file-ignores`, if a key has that `name`.
pub(super) fn help_for_per_file_ignores(name: &str) -> Option<String> {
    let help = r#"write an `[[overrides]]` table for each glob, with `files = ["GLOB"]` and `lints = { NAME = "allow" }`"#;
    name.ends_with("per-file-ignores").then(|| help.to_owned())
}
