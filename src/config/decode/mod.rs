//! Decodes TOML into [`Settings`]. Unknown keys and wrong types are errors, and all of them are
//! reported. Written by hand over the parsed document, because serde would stop at the first error.

mod fmt;
mod lints;
mod terraform;

pub(crate) use terraform::variable_values;

use super::globs::BadGlobs;
use super::required_version;
use super::style::FmtOverride;
use super::{
    Config, ConfigError, Globs, Located, MoreSettings, Override, SchemaMapping, SchemaRule,
    Settings,
};
use crate::languages;
use crate::sort;
use crate::source::{absolute, is_url};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{listed, with_article};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The name in `[files] languages` that selects all languages.
pub(super) const ALL_LANGUAGES: &str = "all";

/// The keys that TOML takes for a part of a table if they are written after it.
const TOP_LEVEL_VALUES: [&str; 3] = [required_version::KEY, "extend", "custom-lints"];

type Key<'t> = Spanned<std::borrow::Cow<'t, str>>;
type Value<'t> = Spanned<DeValue<'t>>;

/// What a configuration file says.
#[derive(Default)]
pub(super) struct Decoded {
    pub(super) settings: Settings,
    pub(super) more: MoreSettings,
    /// The absolute path of the configuration that it extends.
    pub(super) extend: Option<Located<PathBuf>>,
    /// The absolute paths of its own files with custom lints.
    pub(super) custom_lints: Vec<Located<PathBuf>>,
    /// Whether it starts from the settings of an extended configuration.
    pub(super) is_inherited: bool,
}

/// Decodes the configuration `text` of the file shown as `path`. Relative paths in it are resolved
/// against `directory`. Its lists are added to the `inherited` ones, and its other values replace those.
pub(super) fn decode(
    path: &Path,
    directory: &Path,
    text: &Arc<str>,
    inherited: Decoded,
) -> Result<Decoded, Vec<ConfigError>> {
    let document = match DeTable::parse(text) {
        Ok(document) => document,
        Err(error) => {
            let span = error.span().map_or(Span::at(text.len()), Span::from);
            let message = format!("invalid TOML: {}", error.message());
            return Err(vec![ConfigError::new(path, text, span, message)]);
        }
    };
    let awaits_extended = document.get_ref().contains_key("extend") && !inherited.is_inherited;
    let mut decoder = Decoder { path, directory, text, awaits_extended, errors: Vec::new() };
    let config = decoder.document(document.get_ref(), inherited);
    let mut errors = decoder.errors;
    if errors.is_empty() {
        return Ok(config);
    }
    sort::by_key(&mut errors, |error| error.span);
    Err(errors)
}

/// Returns the absolute path of the configuration that `config` extends, even if `config` has errors.
pub(super) fn extended_path(config: &Config) -> Option<PathBuf> {
    let (document, _) = DeTable::parse_recoverable(&config.text);
    let path = document.get_ref().get("extend")?.get_ref().as_str()?;
    Some(absolute(&config.directory, Path::new(path)))
}

struct Decoder<'a> {
    path: &'a Path,
    directory: &'a Path,
    text: &'a Arc<str>,
    /// Whether the file is decoded again, with the settings of the one that it extends.
    awaits_extended: bool,
    errors: Vec<ConfigError>,
}

impl Decoder<'_> {
    fn document(&mut self, document: &DeTable<'_>, mut decoded: Decoded) -> Decoded {
        const KEYS: [&str; 11] = [
            required_version::KEY,
            "extend",
            "custom-lints",
            "files",
            "fmt",
            "lints",
            "link",
            "schema",
            "schema-map",
            "terraform",
            "overrides",
        ];
        let Decoded { settings, more, extend, custom_lints, .. } = &mut decoded;
        for (key, value) in in_order(document) {
            let name = key.get_ref().as_ref();
            match name {
                required_version::KEY => self.required_version(value),
                "extend" => *extend = self.string(name, value).map(|path| self.normalized(&path)),
                "custom-lints" => {
                    let paths = self.strings(name, value);
                    *custom_lints = paths.iter().map(|path| self.normalized(path)).collect();
                }
                "files" => self.files(value, settings),
                "fmt" => {
                    more.fmt = self.fmt(value, "in `[fmt]`").or(more.fmt);
                    settings.fmt = more.fmt.style().into();
                }
                "lints" => settings.lints.extend(self.lints(value, more)),
                "link" => self.link(value, settings),
                "schema" => self.schemas(value, settings),
                "schema-map" => self.schema_map(value, settings),
                "terraform" => self.terraform(value, more),
                "overrides" => self.overrides(value, settings, more),
                _ => self.unknown(key, "at the top level", &KEYS),
            }
        }
        decoded
    }

    /// Reports an invalid constraint. [`required_version::check`] compares a valid one with this release.
    fn required_version(&mut self, value: &Value<'_>) {
        let Some(text) = self.string(required_version::KEY, value) else { return };
        if required_version::parse(&text.value).is_none() {
            let message = format!("invalid version constraint `{}`", text.value);
            self.report(text.span, message, "write a constraint such as `>= 0.1` or `~> 0.1.0`");
        }
    }

    fn files(&mut self, value: &Value<'_>, settings: &mut Settings) {
        for (key, value) in self.table("files", value) {
            match key.get_ref().as_ref() {
                "include" => settings.include.append(self.globs("include", value, Globs::new)),
                "exclude" => {
                    settings.exclude.append(self.globs("exclude", value, Globs::for_exclusion));
                }
                "languages" => settings.languages = self.languages(value),
                "markdown" => {
                    settings.include.has_markdown =
                        self.bool("markdown", value).unwrap_or_default();
                }
                _ => self.unknown(
                    key,
                    "in `[files]`",
                    &["include", "exclude", "languages", "markdown"],
                ),
            }
        }
    }

    /// Returns the names of the listed languages, or `None` if the list contains `all`.
    fn languages(&mut self, value: &Value<'_>) -> Option<Vec<&'static str>> {
        let known = languages::names();
        let mut selected = Vec::new();
        for name in self.strings("languages", value) {
            if name.value == ALL_LANGUAGES {
                return None;
            }
            selected.extend(known.iter().find(|known| **known == name.value));
            if !known.contains(&&*name.value) {
                let message = format!("unknown language `{}`", name.value);
                let error = ConfigError::new(self.path, self.text, name.span, message);
                self.errors.push(error.help(match similar_name(&name.value, &known) {
                    Some(near) => did_you_mean(near),
                    None => format!("expected {}", listed(&known, "or")),
                }));
            }
        }
        Some(selected)
    }

    fn link(&mut self, value: &Value<'_>, settings: &mut Settings) {
        for (key, value) in self.table("link", value) {
            match key.get_ref().as_ref() {
                "dialects" => {
                    let dialects = self.strings("dialects", value).into_iter();
                    settings.link.dialects.extend(dialects.map(|dialect| self.absolute(dialect)));
                }
                "complete" => {
                    settings.link.complete = self.bool("complete", value).unwrap_or_default();
                }
                _ => self.unknown(key, "in `[link]`", &["dialects", "complete"]),
            }
        }
    }

    fn schemas(&mut self, value: &Value<'_>, settings: &mut Settings) {
        for entry in self.array_of_tables("schema", value) {
            let mut files = None;
            let mut path = None;
            for (key, value) in self.table("schema", entry) {
                match key.get_ref().as_ref() {
                    "files" => files = Some(self.globs("files", value, Globs::new)),
                    "path" => path = self.string("path", value),
                    _ => self.unknown(key, "in `[[schema]]`", &["files", "path"]),
                }
            }
            self.required(entry, "`[[schema]]`", &["files", "path"]);
            if let (Some(files), Some(path)) = (files, path) {
                let path = if is_url(&path.value) {
                    Located { value: PathBuf::from(&path.value), span: path.span }
                } else {
                    self.absolute(path)
                };
                settings.schemas.push(SchemaRule { files, path });
            }
        }
    }

    fn schema_map(&mut self, value: &Value<'_>, settings: &mut Settings) {
        for (key, value) in self.table("schema-map", value) {
            if TOP_LEVEL_VALUES.contains(&key.get_ref().as_ref()) {
                self.unknown(key, "in `[schema-map]`", &[]);
            } else if let Some(path) = self.string(key.get_ref(), value) {
                let url = located(key.get_ref().to_string(), key);
                settings.schema_map.push(SchemaMapping { url, path: self.absolute(path) });
            }
        }
    }

    fn overrides(&mut self, value: &Value<'_>, settings: &mut Settings, more: &mut MoreSettings) {
        for entry in self.array_of_tables("overrides", value) {
            let mut files = None;
            let mut lints = None;
            let mut fmt = None;
            for (key, value) in self.table("overrides", entry) {
                match key.get_ref().as_ref() {
                    "files" => files = Some(self.globs("files", value, Globs::new)),
                    "lints" => lints = Some(self.lints(value, more)),
                    "fmt" => fmt = Some(self.fmt(value, "in `fmt`")),
                    _ => self.unknown(key, "in `[[overrides]]`", &["files", "lints", "fmt"]),
                }
            }

            self.required(entry, "`[[overrides]]`", &["files"]);
            if lints.is_none() && fmt.is_none() && entry.get_ref().is_table() {
                let message = "missing `lints` or `fmt` in `[[overrides]]`";
                self.errors.push(self.error(entry, message.to_owned()));
            }

            let Some(files) = files else { continue };
            if let Some(table) = fmt {
                more.fmt_overrides.push(FmtOverride { files: files.clone(), table });
            }
            if let Some(lints) = lints {
                settings.overrides.push(Override { files, lints });
            }
        }
    }

    /// Returns the entries of a table in the order of the file. If it is not a table, reports an
    /// error and returns none.
    fn table<'t>(&mut self, name: &str, value: &'t Value<'t>) -> Vec<(&'t Key<'t>, &'t Value<'t>)> {
        if let DeValue::Table(table) = value.get_ref() {
            return in_order(table);
        }
        self.mismatch(name, "a table", value);
        Vec::new()
    }

    fn array_of_tables<'t>(&mut self, name: &str, value: &'t Value<'t>) -> &'t [Value<'t>] {
        if let DeValue::Array(array) = value.get_ref() {
            return array;
        }
        self.mismatch(name, &format!("an array of tables, written `[[{name}]]`"), value);
        &[]
    }

    fn bool(&mut self, name: &str, value: &Value<'_>) -> Option<bool> {
        let DeValue::Boolean(flag) = value.get_ref() else {
            self.mismatch(name, "a boolean", value);
            return None;
        };
        Some(*flag)
    }

    fn string(&mut self, name: &str, value: &Value<'_>) -> Option<Located<String>> {
        let DeValue::String(string) = value.get_ref() else {
            self.mismatch(name, "a string", value);
            return None;
        };
        Some(located(string.to_string(), value))
    }

    fn strings(&mut self, name: &str, value: &Value<'_>) -> Vec<Located<String>> {
        let DeValue::Array(array) = value.get_ref() else {
            self.mismatch(name, "an array of strings", value);
            return Vec::new();
        };
        let items = array.iter().enumerate();
        items.filter_map(|(index, item)| self.string(&format!("{name}[{index}]"), item)).collect()
    }

    fn globs(
        &mut self,
        name: &str,
        value: &Value<'_>,
        compile: fn(Vec<Located<String>>) -> Result<Globs, BadGlobs>,
    ) -> Globs {
        let patterns = self.strings(name, value);
        compile(patterns).unwrap_or_else(|faults| {
            let errors = faults
                .into_iter()
                .map(|fault| ConfigError::new(self.path, self.text, fault.span, fault.value));
            self.errors.extend(errors);
            Globs::default()
        })
    }

    /// Reports each of `keys` that is missing in the table `entry`.
    fn required(&mut self, entry: &Value<'_>, place: &str, keys: &[&str]) {
        let DeValue::Table(table) = entry.get_ref() else { return };
        for key in keys {
            if !table.contains_key(*key) {
                let error = self.error(entry, format!("missing `{key}` in {place}"));
                self.errors.push(error);
            }
        }
    }

    fn absolute(&self, path: Located<String>) -> Located<PathBuf> {
        Located { value: self.directory.join(path.value), span: path.span }
    }

    /// Like [`Self::absolute`], without `.` and `..`.
    fn normalized(&self, path: &Located<String>) -> Located<PathBuf> {
        Located { value: absolute(self.directory, Path::new(&path.value)), span: path.span }
    }

    fn unknown(&mut self, key: &Key<'_>, place: &str, known: &[&str]) {
        let name = key.get_ref();
        let error = self.error(key, format!("unknown key `{name}` {place}"));
        self.errors.push(error.help(match similar_name(name, known) {
            Some(near) => did_you_mean(near),
            None if TOP_LEVEL_VALUES.contains(&&**name) => {
                "move it above the first table".to_owned()
            }
            None => format!("use {}", listed(known, "or")),
        }));
    }

    fn mismatch(&mut self, name: &str, expected: &str, value: &Value<'_>) {
        let found = with_article(value.get_ref().type_str());
        let message = format!("wrong type for `{name}`: expected {expected}, found {found}");
        let error = self.error(value, message);
        self.errors.push(error);
    }

    fn error<T>(&self, place: &Spanned<T>, message: String) -> ConfigError {
        ConfigError::new(self.path, self.text, place.span().into(), message)
    }
}

/// Returns the entries of `table` in the order of the file; the parser sorts them by name.
fn in_order<'t>(table: &'t DeTable<'t>) -> Vec<(&'t Key<'t>, &'t Value<'t>)> {
    let mut entries: Vec<_> = table.iter().collect();
    sort::by_key(&mut entries, |(key, _)| key.span().start);
    entries
}

fn located<T, U>(value: T, place: &Spanned<U>) -> Located<T> {
    Located { value, span: place.span().into() }
}
