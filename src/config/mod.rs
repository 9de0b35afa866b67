//! The configuration file `rf-lint.toml`: its settings ([`Settings`]), errors ([`ConfigError`]) and
//! JSON Schema ([`json_schema()`]), and finding the configuration of a file ([`ConfigFinder`]).
//! Levels and options of lints are applied by [`crate::lint`].

mod attribute_order;
mod decode;
mod error;
mod finder;
mod globs;
mod inline;
mod json_schema;
mod lints;
mod loaded;
mod loader;
mod required_version;
pub(crate) mod shown;
mod style;
pub(crate) mod terraform;
#[cfg(test)]
mod tests;

pub(crate) use decode::variable_values;
pub use error::ConfigError;
pub use finder::{ConfigChoice, ConfigFinder};
pub use globs::{BadGlobs, Globs};
pub(crate) use inline::{ConfigFlags, InlineSetting};
pub use json_schema::{Leveled, json_schema};
pub use lints::{LintOption, LintSetting, OptionDefault, OptionEntry, OptionKind, OptionValue};

pub(crate) use attribute_order::AttributeList;
pub(crate) use globs::{WrittenGlob, literal_glob};
pub(crate) use lints::LintTable;
pub(crate) use loaded::{LintFile, LoadedConfig};
pub(crate) use style::{BlankLines, FmtStyle, SortedBlockTypes};

use crate::source::file_types::Language;
use crate::span::Span;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use style::{FmtOverride, FmtTable};

/// The name of a configuration file.
pub const FILE_NAME: &str = "rf-lint.toml";

/// An example configuration with the main settings, their defaults, and comments.
pub const EXAMPLE: &str = include_str!("../../rf-lint.toml.example");

/// A value in a configuration, with its span.
#[derive(Clone, Debug)]
pub struct Located<T> {
    /// The value.
    pub value: T,
    /// The span in the text of the configuration.
    pub span: Span,
}

impl<T: PartialEq> PartialEq for Located<T> {
    /// Compares only the values, not the spans.
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

/// A configuration, with the file that it was read from.
#[derive(Clone, Debug, Default)]
pub struct Config {
    /// The path of the file, as it is shown; `None` for the defaults.
    pub path: Option<PathBuf>,
    /// The absolute path of the directory that globs are relative to.
    pub directory: PathBuf,
    /// The text that spans refer to.
    pub text: Arc<str>,
    /// The settings.
    pub settings: Settings,
}

/// All settings. The default applies to files without a configuration.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Settings {
    /// `[files] include`: additional files to find in directories.
    pub include: Globs,
    /// `[files] exclude`: files and directories to skip.
    pub exclude: Globs,
    /// `[files] languages`: the languages whose files are found in directories; `None` for all.
    pub languages: Option<Vec<&'static str>>,
    /// `[fmt]`
    pub fmt: FmtSettings,
    /// `[lints]`, in the order of the file.
    pub lints: Vec<LintSetting>,
    /// `[link]`
    pub link: LinkSettings,
    /// `[[schema]]`, in the order of the file.
    pub schemas: Vec<SchemaRule>,
    /// `[schema-map]`, in the order of the file.
    pub schema_map: Vec<SchemaMapping>,
    /// `[[overrides]]`, in the order of the file.
    pub overrides: Vec<Override>,
}

/// Settings of the formatter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FmtSettings {
    /// Whether items are sorted into the order of the language.
    pub order: bool,
    /// Whether constant strings and integers are converted to plain literals.
    pub literals: bool,
    /// Whether blocks are surrounded by blank lines.
    pub blank_lines: bool,
}

impl Default for FmtSettings {
    fn default() -> Self {
        Self { order: true, literals: true, blank_lines: true }
    }
}

/// The dialects that policies can refer to.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LinkSettings {
    /// Directories of dialect roots, as absolute paths.
    pub dialects: Vec<Located<PathBuf>>,
    /// Whether policies can only refer to these dialects.
    pub complete: bool,
}

/// The settings that are not a part of the public [`Settings`].
#[derive(Clone)]
pub(crate) struct InternalSettings {
    fmt: FmtTable,
    /// In the order of the file.
    fmt_overrides: Vec<FmtOverride>,
    /// `[lints]` and the `lints` of each override, also those that are inherited.
    pub(crate) lint_tables: Vec<LintTable>,
    /// Absolute paths of exports of provider schemas.
    pub(crate) provider_schemas: Vec<PathBuf>,
    /// Whether the built-in provider schemas are used.
    pub(crate) builtin_providers: bool,
    pub(crate) terraform: terraform::TerraformSettings,
}

impl Default for InternalSettings {
    fn default() -> Self {
        Self {
            fmt: FmtTable::default(),
            fmt_overrides: Vec::new(),
            lint_tables: Vec::new(),
            provider_schemas: Vec::new(),
            builtin_providers: true,
            terraform: terraform::TerraformSettings::default(),
        }
    }
}

/// A schema and the files that it applies to.
#[derive(Clone, PartialEq, Debug)]
pub struct SchemaRule {
    /// The files.
    pub files: Globs,
    /// The absolute path of the schema document.
    pub path: Located<PathBuf>,
}

/// A local directory that replaces a URL prefix.
#[derive(Clone, PartialEq, Debug)]
pub struct SchemaMapping {
    /// The URL prefix.
    pub url: Located<String>,
    /// The absolute path of the directory.
    pub path: Located<PathBuf>,
}

impl SchemaMapping {
    /// Checks whether `url` starts with the prefix. `https://example.com` does not apply to `https://example.com.evil`.
    fn applies_to(&self, url: &str) -> bool {
        let prefix = self.url.value.as_str();
        let Some(rest) = url.strip_prefix(prefix) else { return false };
        rest.is_empty() || rest.starts_with('/') || prefix.ends_with('/')
    }
}

/// Levels and options for some files.
#[derive(Clone, PartialEq, Debug)]
pub struct Override {
    /// The files.
    pub files: Globs,
    /// The levels and options, in the order of the file.
    pub lints: Vec<LintSetting>,
}

impl Settings {
    /// Checks whether files of `language` are found in directories.
    pub fn has_language(&self, language: &Language) -> bool {
        self.languages.as_ref().is_none_or(|names| names.contains(&language.name))
    }
}

impl Config {
    /// Parses the configuration `text` of the file shown as `path`, in the absolute `directory`.
    /// Returns all errors if there are any.
    ///
    /// Names of lints are validated separately; see [`Config::check_names`]. No other file is read, so only
    /// [`ConfigFinder`] applies `extend`.
    pub fn parse(path: &Path, directory: &Path, text: &str) -> Result<Self, Vec<ConfigError>> {
        let mut config = Self {
            path: Some(path.to_owned()),
            directory: directory.to_owned(),
            text: Arc::from(text),
            settings: Settings::default(),
        };
        if let Some(error) = required_version::check(&config) {
            return Err(vec![error]);
        }

        let inherited = decode::DecodedConfig::default();
        config.settings = decode::decode(path, directory, &config.text, inherited)?.settings;
        Ok(config)
    }

    /// Checks whether neither a file nor the command line has set anything.
    pub(crate) fn is_default(&self) -> bool {
        self.path.is_none() && self.directory.as_os_str().is_empty()
    }

    /// Checks whether the file at `below`, a path returned by [`Config::below`], is found in
    /// directories regardless of its name, because `include` or the `files` of a schema match it.
    pub fn takes(&self, below: &Path) -> bool {
        let Settings { include, schemas, .. } = &self.settings;
        include.matches(below) || schemas.iter().any(|schema| schema.files.matches(below))
    }

    /// Checks whether [`Config::takes`] can be true for a file for which [`Config::takes_by_name`] is not.
    pub(crate) fn may_take_any_format(&self) -> bool {
        let Settings { include, schemas, .. } = &self.settings;
        include.has_final_wildcard()
            || schemas.iter().any(|schema| schema.files.has_final_wildcard())
    }

    /// Like [`Config::takes`], but only for a glob such as `etc/*.ini`, which says that files with this name are HCL.
    pub(crate) fn takes_by_name(&self, below: &Path) -> bool {
        let Settings { include, schemas, .. } = &self.settings;
        include.matches_by_name(below)
            || schemas.iter().any(|schema| schema.files.matches_by_name(below))
    }

    /// Checks whether `exclude` matches the entry at `below`, a path returned by [`Config::below`].
    /// The directories above it are not checked.
    pub fn excludes_entry(&self, below: &Path) -> bool {
        self.settings.exclude.matches(below)
    }

    /// Returns the schema documents that apply to the file at the absolute `path`, in the order of
    /// the file.
    pub fn schemas_for(&self, path: &Path) -> impl Iterator<Item = &Located<PathBuf>> {
        let path = self.for_globs(path).to_owned();
        let applies = move |rule: &&SchemaRule| rule.files.matches(&path);
        self.settings.schemas.iter().filter(applies).map(|rule| &rule.path)
    }

    /// Returns the path of the local copy of `url` according to `[schema-map]`, which may not
    /// exist. The longest matching prefix is used. Returns `None` if the path would be outside of
    /// the directory.
    pub fn local_schema(&self, url: &str) -> Option<PathBuf> {
        let mapping = self
            .settings
            .schema_map
            .iter()
            .filter(|mapping| mapping.applies_to(url))
            .max_by_key(|mapping| mapping.url.value.len())?;

        let relative_path = url[mapping.url.value.len()..].trim_start_matches('/');
        if relative_path.split(['/', '\\']).any(|component| component == "..") {
            return None;
        }

        let directory = &mapping.path.value;
        if relative_path.is_empty() {
            return Some(directory.clone());
        }
        Some(directory.join(relative_path))
    }

    /// Returns the absolute `path` relative to the directory of the configuration, or `None` if it
    /// is outside of it.
    pub fn below<'p>(&self, path: &'p Path) -> Option<&'p Path> {
        path.strip_prefix(&self.directory).ok()
    }

    /// Like [`Config::below`], but a path outside of the directory stays absolute. Only globs from
    /// elsewhere can match it: those of an extended configuration, and of the command line.
    pub(crate) fn for_globs<'p>(&self, path: &'p Path) -> &'p Path {
        self.below(path).unwrap_or(path)
    }

    /// Creates an error at `span` of this configuration.
    pub fn error(&self, span: Span, message: impl Into<String>) -> ConfigError {
        let path = self.path.as_deref().unwrap_or(Path::new(FILE_NAME));
        ConfigError::new(path, &self.text, span, message)
    }
}
