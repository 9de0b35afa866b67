//! The errors that all tables have in common.

use super::settings::{FILES, FMT, LINK, TERRAFORM, keys};
use super::{ConfigDecoder, TOP_LEVEL_VALUE_KEYS, TomlKey, TomlValue, lints, terraform};
use crate::config::lints::help_for_per_file_ignores;
use crate::config::{ConfigError, InlineSetting};
use crate::quoting::toml_array;
use crate::span::Span;
use crate::suggest::{did_you_mean, is_plural_of, similar_name};
use crate::text::{listed, with_article};
use std::iter;
use toml::de::DeValue;

/// The settings of ruff and rustfmt, each with our table and key for it.
const FOREIGN_KEYS: [(&str, &str, &str); 4] = [
    ("extend-exclude", "files", "exclude"),
    ("extend-include", "files", "include"),
    ("line-length", "fmt", "line-width"),
    ("max_width", "fmt", "line-width"),
];

impl ConfigDecoder<'_> {
    pub(super) fn report(&mut self, span: Span, message: impl Into<String>) {
        self.errors.push(ConfigError::new(self.path, self.text, span, message));
    }

    pub(super) fn report_with_help(
        &mut self,
        span: Span,
        message: impl Into<String>,
        help: impl Into<String>,
    ) {
        self.errors.push(ConfigError::new(self.path, self.text, span, message).help(help));
    }

    /// Reports a key that is not one of the `valid_keys`. `place` is a phrase such as "at the top level".
    pub(super) fn report_unknown_key(
        &mut self,
        key: &TomlKey<'_>,
        value: &TomlValue<'_>,
        place: &str,
        valid_keys: &[&str],
    ) {
        let name = key.get_ref().as_ref();

        // `lint` is as similar to `link` as to `lints`.
        let plural = valid_keys.iter().copied().find(|valid| is_plural_of(valid, name));
        let table = if lints::is_level(value) { Some("[lints]") } else { table_with(name) };
        let help = if let Some(help) = self.help_for_foreign_key(name, value) {
            help
        } else if let Some(table) = table.filter(|_| self.is_inline()) {
            format!("write the key as `{}.{name}`", table.trim_matches(['[', ']']))
        } else if lints::is_level(value) {
            "move it to `[lints]`".to_owned()
        } else if name == "exclude" && valid_keys == keys(FMT) {
            "move it to `[files]` to skip both formatting and linting, or pass `rf fmt --exclude`"
                .to_owned()
        } else if let Some(help) = where_to_move(name) {
            help
        } else if let Some(similar) = plural.or(similar_name(name, valid_keys)) {
            did_you_mean(similar)
        } else {
            format!("use {}", listed(valid_keys, "or"))
        };
        self.report_with_help(key.span().into(), format!("unknown key `{name}` {place}"), help);
    }

    /// Returns the warning for a key in `[schema-map]` that isn't a URL. It was probably appended to the file.
    pub(super) fn stray_key_warning(
        &self,
        key: &TomlKey<'_>,
        value: &TomlValue<'_>,
    ) -> ConfigError {
        let name = key.get_ref().as_ref();
        let help = if lints::is_level(value) {
            "move it to `[lints]`".to_owned()
        } else {
            where_to_move(name).unwrap_or_else(|| {
                "move it to its own table, or write a prefix like `\"https://example.com/\"`"
                    .to_owned()
            })
        };

        let message = format!("`{name}` has no effect in `[schema-map]`, whose keys are URLs");
        ConfigError::new(self.path, self.text, key.span().into(), message).help(help)
    }

    /// Returns the help for a key or table that another tool's configuration has.
    fn help_for_foreign_key(&self, name: &str, value: &TomlValue<'_>) -> Option<String> {
        if name == "format" && value.get_ref().is_table() {
            return Some(format!(
                "the table is `{}`",
                if self.is_inline() { "fmt" } else { "[fmt]" }
            ));
        }

        // `[lint.per-file-ignores]`
        let inner_names = value.get_ref().as_table().into_iter().flat_map(|table| table.keys());
        let mut names = iter::once(name).chain(inner_names.map(|key| key.get_ref().as_ref()));
        if let Some(help) = names.find_map(help_for_per_file_ignores) {
            return Some(help);
        }

        let (_, table, key) = FOREIGN_KEYS.iter().find(|(foreign, ..)| *foreign == name)?;
        Some(if self.is_inline() {
            format!("the setting is `{table}.{key}`")
        } else {
            format!("the setting is `{key}` in `[{table}]`")
        })
    }

    /// Reports a `word` that is not one of the `valid_words`. `noun` says what it names, such as "level".
    pub(super) fn report_unknown_word(
        &mut self,
        noun: &str,
        word: &str,
        span: Span,
        valid_words: &[&str],
    ) {
        let help = match similar_name(word, valid_words) {
            Some(similar) => did_you_mean(similar),
            None => format!("use {}", listed(valid_words, "or")),
        };
        self.report_with_help(span, format!("unknown {noun} `{word}`"), help);
    }

    /// Reports each of the `required_keys` that `table` lacks.
    pub(super) fn report_missing_keys(
        &mut self,
        table: &TomlValue<'_>,
        table_name: &str,
        required_keys: &[&str],
    ) {
        let DeValue::Table(entries) = table.get_ref() else { return };

        for key in required_keys {
            if !entries.contains_key(*key) {
                self.report(table.span().into(), format!("missing `{key}` in {table_name}"));
            }
        }
    }

    /// Reports that the `value` of the key `name` does not have the `expected` type.
    pub(super) fn report_wrong_type(&mut self, name: &str, expected: &str, value: &TomlValue<'_>) {
        let actual = with_article(value.get_ref().type_str());
        let message = format!("wrong type for `{name}`: expected {expected}, found {actual}");

        match value.get_ref().as_str() {
            Some(text) if self.is_inline() && expected.starts_with("an array of strings") => {
                let array = toml_array(&[text]);
                let help = format!("write `{array}`, and quote the argument for your shell");
                self.report_with_help(value.span().into(), message, help);
            }
            _ if expected.starts_with("a level") => {
                let help = r#"use `"allow"`, `"warn"`, `"deny"` or `"forbid"`"#;
                self.report_with_help(value.span().into(), message, help);
            }
            _ => self.report(value.span().into(), message),
        }
    }

    /// Checks whether the text is a setting on the command line, which has no tables to move a key to.
    fn is_inline(&self) -> bool {
        self.path.as_os_str() == InlineSetting::ORIGIN
    }
}

/// Returns the help for a key that belongs in another table, or `None` if no table has such a key.
pub(super) fn where_to_move(key: &str) -> Option<String> {
    if TOP_LEVEL_VALUE_KEYS.contains(&key) {
        return Some("move it above the first table".to_owned());
    }
    Some(format!("move it to `{}`", table_with(key)?))
}

/// Returns the header of the table that has a `key`.
fn table_with(key: &str) -> Option<&'static str> {
    let tables = [
        ("[files]", keys(FILES)),
        ("[fmt]", keys(FMT)),
        ("[link]", keys(LINK)),
        ("[terraform]", keys(TERRAFORM)),
        ("[[terraform.environments]]", terraform::ENVIRONMENT_KEYS.to_vec()),
    ];
    tables.iter().find(|(_, keys)| keys.contains(&key)).map(|(table, _)| *table)
}
