//! Decodes the basic types of values, and reports values of another type. In each method, `name` is the key that
//! such an error mentions.

use super::{ConfigDecoder, TomlKey, TomlValue};
use crate::config::{BadGlobs, Globs, Located};
use crate::source::absolute;
use std::path::{Path, PathBuf};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

impl ConfigDecoder<'_> {
    /// Returns the entries of a table in the order of the file.
    pub(super) fn table<'t>(
        &mut self,
        name: &str,
        value: &'t TomlValue<'t>,
    ) -> Vec<(&'t TomlKey<'t>, &'t TomlValue<'t>)> {
        let DeValue::Table(table) = value.get_ref() else {
            self.report_wrong_type(name, "a table", value);
            return Vec::new();
        };
        entries_in_order(table)
    }

    /// Returns the elements of an array. [`Self::table`] checks that each element is a table.
    pub(super) fn array_of_tables<'t>(
        &mut self,
        name: &str,
        value: &'t TomlValue<'t>,
    ) -> &'t [TomlValue<'t>] {
        let DeValue::Array(array) = value.get_ref() else {
            self.report_wrong_type(
                name,
                &format!("an array of tables, written `[[{name}]]`"),
                value,
            );
            return &[];
        };
        array
    }

    pub(super) fn boolean(&mut self, name: &str, value: &TomlValue<'_>) -> Option<bool> {
        let DeValue::Boolean(flag) = value.get_ref() else {
            self.report_wrong_type(name, "a boolean", value);
            return None;
        };
        Some(*flag)
    }

    pub(super) fn string(&mut self, name: &str, value: &TomlValue<'_>) -> Option<Located<String>> {
        let DeValue::String(string) = value.get_ref() else {
            self.report_wrong_type(name, "a string", value);
            return None;
        };
        Some(located(string.to_string(), value))
    }

    /// Returns the strings in an array, without the elements of other types.
    pub(super) fn strings(&mut self, name: &str, value: &TomlValue<'_>) -> Vec<Located<String>> {
        let DeValue::Array(array) = value.get_ref() else {
            self.report_wrong_type(name, "an array of strings", value);
            return Vec::new();
        };

        let mut strings = Vec::new();
        for (index, element) in array.iter().enumerate() {
            strings.extend(self.string(&format!("{name}[{index}]"), element));
        }
        strings
    }

    /// Like [`Self::strings`], but also accepts a single string.
    pub(super) fn string_or_strings(
        &mut self,
        name: &str,
        value: &TomlValue<'_>,
    ) -> Vec<Located<String>> {
        match value.get_ref() {
            DeValue::String(string) => vec![located(string.to_string(), value)],
            _ => self.strings(name, value),
        }
    }

    /// Compiles an array of patterns. If one of them is invalid, the result matches nothing.
    pub(super) fn globs(
        &mut self,
        name: &str,
        value: &TomlValue<'_>,
        compile: fn(Vec<Located<String>>) -> Result<Globs, BadGlobs>,
    ) -> Globs {
        match compile(self.strings(name, value)) {
            Ok(globs) => globs,
            Err(messages) => {
                for message in messages {
                    self.report(message.span, message.value);
                }
                Globs::default()
            }
        }
    }

    /// Makes a path in the file absolute, and keeps its `.` and `..`.
    pub(super) fn joined_path(&self, path: Located<String>) -> Located<PathBuf> {
        Located { value: self.directory.join(path.value), span: path.span }
    }

    /// Makes a path in the file absolute, without `.` and `..`.
    pub(super) fn normalized_path(&self, path: &Located<String>) -> Located<PathBuf> {
        Located { value: absolute(self.directory, Path::new(&path.value)), span: path.span }
    }
}

/// Returns the entries of `table` in the order of the file; the parser sorts them by name.
pub(super) fn entries_in_order<'t>(
    table: &'t DeTable<'t>,
) -> Vec<(&'t TomlKey<'t>, &'t TomlValue<'t>)> {
    let mut entries: Vec<_> = table.iter().collect();
    entries.sort_by_key(|(key, _)| key.span().start);
    entries
}

/// Gives `value` the span of the key or value that it was decoded from.
pub(super) fn located<T, U>(value: T, origin: &Spanned<U>) -> Located<T> {
    Located { value, span: origin.span().into() }
}
