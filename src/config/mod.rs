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
pub(crate) mod tests;

pub(crate) use decode::variable_values;
pub use error::ConfigError;
pub(crate) use finder::{ConfigChoice, ConfigFinder};
pub(crate) use globs::{BadGlobs, Globs};
pub(crate) use inline::{ConfigFlags, InlineSetting};
pub(crate) use json_schema::{Leveled, json_schema};
pub(crate) use lints::{LintSetting, OptionDefault, OptionEntry, OptionValue};

pub(crate) use attribute_order::AttributeList;
pub(crate) use globs::{WrittenGlob, literal_glob};
pub(crate) use lints::LintTable;
pub(crate) use loaded::LintFile;
pub(crate) use style::{BlankLines, FmtStyle, SortedBlockTypes};

use crate::source::DEFAULT_MAX_SIZE;
use crate::source::file_types::Language;
use crate::span::Span;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use style::{FmtOverride, FmtTable};

/// The name of a configuration file.
pub(crate) const FILE_NAME: &str = "rf-lint.toml";

/// An example configuration with the main settings, their defaults, and comments.
pub(crate) const EXAMPLE: &str = include_str!("../../rf-lint.toml.example");

/// A value in a configuration, with its span.
#[derive(Clone, Debug)]
pub(crate) struct Located<T> {
    /// The value.
    pub(crate) value: T,
    /// The span in the text of the configuration.
    pub(crate) span: Span,
}

impl<T: PartialEq> PartialEq for Located<T> {
    /// Compares only the values, not the spans.
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

/// A configuration, with the files that it was read from.
#[derive(Default)]
pub(crate) struct Config {
    /// The path of the file, as it is shown; `None` for the defaults.
    pub(crate) path: Option<PathBuf>,
    /// The absolute path of the directory that globs are relative to.
    pub(crate) directory: PathBuf,
    /// The text that spans refer to.
    pub(crate) text: Arc<str>,
    /// The settings, including the inherited ones, whose spans refer to other texts.
    pub(crate) settings: Settings,
    /// The configurations that it extends as they are shown, starting with the nearest.
    pub(crate) extended: Vec<PathBuf>,
    /// The files with custom lints, including those of the extended configurations.
    pub(crate) lint_files: Vec<LintFile>,
    /// The absolute paths of the other files that were read for it, or could not be.
    pub(crate) inputs: Vec<PathBuf>,
    /// Whether it or one of these files has an error.
    pub(crate) is_invalid: bool,
    /// The errors of a `--config terraform.version` without a tool. They only matter if its files are checked, since
    /// the directories above those are searched too.
    pub(crate) version_errors: Vec<ConfigError>,
    /// The keys that the command line has set.
    inline_keys: Vec<String>,
}

/// All settings. The default applies to files without a configuration.
#[derive(Clone, Default)]
pub(crate) struct Settings {
    /// `[files] include`: additional files to find in directories.
    pub(crate) include: Globs,
    /// `[files] exclude`: files and directories to skip.
    pub(crate) exclude: Globs,
    /// `[files] languages`: the languages whose files are found in directories; `None` for all.
    pub(crate) languages: Option<Vec<Language>>,
    /// `[files] max-size`; see [`Config::max_size`].
    max_size: Option<u64>,
    /// `[fmt]`
    fmt: FmtTable,
    /// `[lints]`, in the order of the file.
    pub(crate) lints: Vec<LintSetting>,
    /// `[link]`
    pub(crate) link: LinkSettings,
    /// `[[schema]]`, in the order of the file.
    pub(crate) schemas: Vec<SchemaRule>,
    /// `[schema-map]`, in the order of the file.
    pub(crate) schema_map: Vec<SchemaMapping>,
    /// The `lints` of `[[overrides]]`, in the order of the file.
    pub(crate) overrides: Vec<Override>,
    /// The `fmt` of `[[overrides]]`, in the order of the file.
    fmt_overrides: Vec<FmtOverride>,
    /// `[lints]` and the `lints` of each override as they were written, also those that are inherited.
    pub(crate) lint_tables: Vec<LintTable>,
    /// `[terraform]`
    pub(crate) terraform: terraform::TerraformSettings,
    /// `[terraform] provider-schemas`, as absolute paths.
    pub(crate) provider_schemas: Vec<PathBuf>,
    /// Whether `[terraform] builtin-providers` is turned off.
    pub(crate) ignores_builtin_providers: bool,
    /// The keys that have no effect, but have always been accepted. Those of extended configurations are included.
    pub(crate) warnings: Vec<ConfigError>,
}

/// The dialects that policies can refer to.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct LinkSettings {
    /// Directories of dialect roots, as absolute paths.
    pub(crate) dialects: Vec<Located<PathBuf>>,
    /// Whether policies can only refer to these dialects.
    pub(crate) complete: bool,
}

/// A schema and the files that it applies to.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct SchemaRule {
    /// The files.
    pub(crate) files: Globs,
    /// The absolute path of the schema document.
    pub(crate) path: Located<PathBuf>,
}

/// A local directory that replaces a URL prefix.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct SchemaMapping {
    /// The URL prefix.
    pub(crate) url: Located<String>,
    /// The absolute path of the directory.
    pub(crate) path: Located<PathBuf>,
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
pub(crate) struct Override {
    /// The files.
    pub(crate) files: Globs,
    /// The levels and options, in the order of the file.
    pub(crate) lints: Vec<LintSetting>,
}

impl Settings {
    /// Checks whether files of `language` are found in directories.
    pub(crate) fn has_language(&self, language: Language) -> bool {
        self.languages.as_ref().is_none_or(|languages| languages.contains(&language))
    }
}

impl Config {
    /// Returns the maximum size of a source in bytes.
    pub(crate) fn max_size(&self) -> u64 {
        self.settings.max_size.unwrap_or(DEFAULT_MAX_SIZE)
    }

    /// Checks whether neither a file nor the command line has set anything.
    pub(crate) fn is_default(&self) -> bool {
        self.path.is_none() && self.directory.is_empty()
    }

    /// Checks whether the file at `below`, a path returned by [`Config::below`], is found in
    /// directories regardless of its name, because `include` or the `files` of a schema match it.
    pub(crate) fn takes(&self, below: &Path) -> bool {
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
    pub(crate) fn excludes_entry(&self, below: &Path) -> bool {
        self.settings.exclude.matches(below)
    }

    /// Returns the schema documents that apply to the file at the absolute `path`, in the order of
    /// the file.
    pub(crate) fn schemas_for(&self, path: &Path) -> impl Iterator<Item = &Located<PathBuf>> {
        let path = self.for_globs(path).to_owned();
        let applies = move |rule: &&SchemaRule| rule.files.matches(&path);
        self.settings.schemas.iter().filter(applies).map(|rule| &rule.path)
    }

    /// Returns the path of the local copy of `url` according to `[schema-map]`, which may not
    /// exist. The longest matching prefix is used. Returns `None` if the path would be outside of
    /// the directory.
    pub(crate) fn local_schema(&self, url: &str) -> Option<PathBuf> {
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
    pub(crate) fn below<'p>(&self, path: &'p Path) -> Option<&'p Path> {
        path.strip_prefix(&self.directory).ok()
    }

    /// Like [`Config::below`], but a path outside of the directory stays absolute. Only globs from
    /// elsewhere can match it: those of an extended configuration, and of the command line.
    pub(crate) fn for_globs<'p>(&self, path: &'p Path) -> &'p Path {
        self.below(path).unwrap_or(path)
    }

    /// Creates an error at `span` of this configuration.
    pub(crate) fn error(&self, span: Span, message: impl Into<String>) -> ConfigError {
        let path = self.path.as_deref().unwrap_or(Path::new(FILE_NAME));
        ConfigError::new(path, &self.text, span, message)
    }
}
