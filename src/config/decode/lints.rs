//! Decodes `[lints]`, and the `lints` of an override.

use super::{Decoder, TOP_LEVEL_VALUES, Value, in_order, located};
use crate::config::lints::{LintOption, LintSetting, LintTable, OptionValue};
use crate::config::{Located, MoreSettings};
use crate::diagnostic::Level;
use toml::de::{DeTable, DeValue};

impl Decoder<'_> {
    /// Decodes a table of lints, and also records it in `more`.
    pub(super) fn lints(&mut self, value: &Value<'_>, more: &mut MoreSettings) -> Vec<LintSetting> {
        let mut lints = Vec::new();
        for (key, value) in self.table("lints", value) {
            if TOP_LEVEL_VALUES.contains(&key.get_ref().as_ref()) {
                self.unknown(key, "among the lints", &[]);
                continue;
            }
            let name = located(key.get_ref().to_string(), key);
            let mut lint = LintSetting { name, level: None, options: Vec::new() };
            match value.get_ref() {
                DeValue::String(_) => lint.level = self.level(value),
                DeValue::Table(table) => self.lint_table(table, &mut lint),
                _ => self.mismatch(key.get_ref(), "a level or a table", value),
            }
            lints.push(lint);
        }

        more.lint_tables.push(LintTable { source: self.path.to_owned(), entries: lints.clone() });
        lints
    }

    fn lint_table(&mut self, table: &DeTable<'_>, lint: &mut LintSetting) {
        for (key, value) in in_order(table) {
            if key.get_ref() == "level" {
                lint.level = self.level(value);
            } else if let Some(value) = self.option(key.get_ref(), value) {
                let name = located(key.get_ref().to_string(), key);
                lint.options.push(LintOption { name, value });
            }
        }
    }

    fn level(&mut self, value: &Value<'_>) -> Option<Level> {
        let name = self.string("level", value)?;
        let level = Level::from_name(&name.value);
        if level.is_none() {
            let known = [Level::Allow, Level::Warn, Level::Deny].map(Level::name);
            self.unknown_word("level", &name.value, name.span, &known);
        }
        level
    }

    fn option(&mut self, name: &str, value: &Value<'_>) -> Option<Located<OptionValue>> {
        let option = match value.get_ref() {
            DeValue::Boolean(flag) => OptionValue::Bool(*flag),
            DeValue::String(string) => OptionValue::String(string.to_string()),
            DeValue::Array(_) => OptionValue::Strings(self.strings(name, value)),
            DeValue::Integer(number) => {
                let Ok(number) = i64::from_str_radix(number.as_str(), number.radix()) else {
                    let error = self.error(value, format!("`{name}` must fit in 64 bits"));
                    self.errors.push(error);
                    return None;
                };
                OptionValue::Integer(number)
            }
            _ => {
                let expected = "a boolean, an integer, a string or an array of strings";
                self.mismatch(name, expected, value);
                return None;
            }
        };
        Some(located(option, value))
    }
}
