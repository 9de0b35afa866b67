//! Decodes `[lints]`, and the `lints` of an override.

use super::report::where_to_move;
use super::values::{entries_in_order, located};
use super::{ConfigDecoder, TomlValue};
use crate::config::Located;
use crate::config::lints::{LintOption, LintSetting, LintTable, OptionValue};
use crate::config::style::STYLE_NAMES;
use crate::diagnostic::Level;
use toml::de::{DeTable, DeValue};

impl ConfigDecoder<'_> {
    /// Decodes a table of lints, and also records it in `more`.
    ///
    /// ```toml
    /// pedantic = "warn"
    /// near-limit = { level = "deny", percent = 80 }
    /// ```
    pub(super) fn lints(
        &mut self,
        value: &TomlValue<'_>,
        tables: &mut Vec<LintTable>,
    ) -> Vec<LintSetting> {
        let mut lints = Vec::new();
        for (key, value) in self.table("lints", value) {
            if is_misplaced(key.get_ref(), value) {
                self.report_unknown_key(key, value, "among the lints", &[]);
                continue;
            }

            let name = located(key.get_ref().to_string(), key);
            let mut lint = LintSetting { name, level: None, options: Vec::new() };
            match value.get_ref() {
                DeValue::String(_) => lint.level = self.level(value),
                DeValue::Table(table) => self.level_and_options(table, &mut lint),
                DeValue::Array(_) if is_selection_of_ruff(key.get_ref()) => {
                    let message = format!("unknown key `{}` among the lints", key.get_ref());
                    let help = "give each lint or group a level in `[lints]`, like `near-limit = \"allow\"`";
                    self.report_with_help(key.span().into(), message, help);
                    continue;
                }
                _ => self.report_wrong_type(key.get_ref(), "a level or a table", value),
            }
            lints.push(lint);
        }

        tables.push(LintTable { source: self.path.to_owned(), entries: lints.clone() });
        lints
    }

    /// Decodes the table of one lint. Each key other than `level` is an option.
    fn level_and_options(&mut self, table: &DeTable<'_>, lint: &mut LintSetting) {
        for (key, value) in entries_in_order(table) {
            if key.get_ref() == "level" {
                lint.level = self.level(value);
            } else if let Some(value) = self.option(key.get_ref(), value) {
                let name = located(key.get_ref().to_string(), key);
                lint.options.push(LintOption { name, value });
            }
        }
    }

    fn level(&mut self, value: &TomlValue<'_>) -> Option<Level> {
        let name = self.string("level", value)?;
        let level = Level::from_name(&name.value);
        if level.is_none() {
            let level_names = Level::ALL.map(Level::name);
            self.report_unknown_word("level", &name.value, name.span, &level_names);
        }
        level
    }

    /// Decodes the value of an option. Its name and type are checked later, when the lint is known.
    fn option(&mut self, name: &str, value: &TomlValue<'_>) -> Option<Located<OptionValue>> {
        let option = match value.get_ref() {
            DeValue::Boolean(flag) => OptionValue::Bool(*flag),
            DeValue::String(string) => OptionValue::String(string.to_string()),
            DeValue::Array(_) => OptionValue::Strings(self.strings(name, value)),
            DeValue::Integer(number) => {
                let Ok(number) = i64::from_str_radix(number.as_str(), number.radix()) else {
                    self.report(value.span().into(), format!("`{name}` must fit in 64 bits"));
                    return None;
                };
                OptionValue::Integer(number)
            }
            _ => {
                let expected = "a boolean, an integer, a string or an array of strings";
                self.report_wrong_type(name, expected, value);
                return None;
            }
        };
        Some(located(option, value))
    }
}

/// Checks whether a value is the name of a level, such as `"allow"`.
pub(super) fn is_level(value: &TomlValue<'_>) -> bool {
    value.get_ref().as_str().and_then(Level::from_name).is_some()
}

/// Checks whether an entry among the lints is a setting of another table.
fn is_misplaced(key: &str, value: &TomlValue<'_>) -> bool {
    // `style` is both a group and a setting of `[fmt]`.
    if key == "style" {
        return value.get_ref().as_str().is_some_and(|name| STYLE_NAMES.contains(&name));
    }

    // A custom lint can have the name of a setting too.
    where_to_move(key).is_some() && !is_level(value) && !value.get_ref().is_table()
}

/// Checks for a key with which ruff lists the rules to turn on or off.
fn is_selection_of_ruff(key: &str) -> bool {
    matches!(key.trim_start_matches("extend-"), "select" | "ignore")
}
