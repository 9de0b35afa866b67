//! A configuration with the files that it names: the configuration that it extends, and the files with custom lints.

use super::decode::DecodedConfig;
use super::{Config, FmtStyle, FmtTable, Globs, InlineSetting};
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A file with custom lints.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct LintFile {
    /// The path, as it is shown.
    pub(crate) path: PathBuf,
    pub(crate) text: Arc<str>,
    /// Whether it is [outside](crate::source::is_outside) of the repository, and so is not quoted.
    pub(crate) is_outside: bool,
}

impl Config {
    /// Returns the defaults, which take the place of a configuration that cannot be used.
    pub(super) fn invalid() -> Self {
        Self { is_invalid: true, ..Self::default() }
    }

    /// Returns the settings of the formatter for the file at the absolute `path`.
    pub(crate) fn style_for(&self, path: &Path) -> FmtStyle {
        let path = self.for_globs(path);

        let mut table = self.settings.fmt.clone();
        for rule in &self.settings.fmt_overrides {
            if rule.files.matches(path) {
                table = rule.table.or(&table);
            }
        }
        table.style()
    }

    /// Checks whether a table sets a `line-width` other than the default, although the full style can't apply to any of
    /// its files.
    pub(crate) fn has_unused_line_width(&self) -> bool {
        let base = &self.settings.fmt;
        let overrides = || self.settings.fmt_overrides.iter().map(|rule| &rule.table);
        let has_full_override = overrides().any(|table| table.is_full == Some(true));

        let is_unused_in_base =
            base.has_custom_line_width() && base.is_full != Some(true) && !has_full_override;
        let may_be_full = base.is_full == Some(true) || has_full_override;
        is_unused_in_base
            || overrides()
                .any(|table| table.has_custom_line_width() && !table.is_full.unwrap_or(may_be_full))
    }

    /// Checks whether `[fmt]` or an override turns on the canonical form.
    pub(crate) fn enables_canonical(&self) -> bool {
        self.fmt_tables().any(|table| table.canonical == Some(true))
    }

    /// Returns the keys of `attribute-order` in `[fmt]` and in all overrides.
    pub(crate) fn ordered_block_types(&self) -> impl Iterator<Item = &str> {
        self.fmt_tables()
            .flat_map(|table| table.attribute_order.iter())
            .map(|(key, _)| key.as_str())
    }

    fn fmt_tables(&self) -> impl Iterator<Item = &FmtTable> {
        let overrides = self.settings.fmt_overrides.iter().map(|rule| &rule.table);
        iter::once(&self.settings.fmt).chain(overrides)
    }

    /// Returns the place that has the last word on the setting `key`: the command line, or else the file.
    pub(crate) fn origin_of(&self, key: &str) -> Option<PathBuf> {
        let is_inline = self.inline_keys.iter().any(|inline| inline == key);
        if is_inline { Some(InlineSetting::ORIGIN.into()) } else { self.path.clone() }
    }

    /// Returns the `files` of each `[[schema]]` and `[[overrides]]`, with the name of its table.
    pub(crate) fn globs_of_tables(&self) -> impl Iterator<Item = (&'static str, &Globs)> {
        let schemas = self.settings.schemas.iter().map(|table| ("schema", &table.files));
        let lint_overrides =
            self.settings.overrides.iter().map(|table| ("overrides", &table.files));
        let fmt_overrides =
            self.settings.fmt_overrides.iter().map(|table| ("overrides", &table.files));
        schemas.chain(lint_overrides).chain(fmt_overrides)
    }

    /// Adds globs that are relative to the absolute `directory` to `exclude`.
    pub(super) fn excluding(mut self, globs: &Globs, directory: &Path) -> Self {
        let mut globs = globs.clone();
        globs.move_between(directory, &self.directory);
        self.settings.exclude.append(globs);
        self
    }

    /// Returns its settings for a configuration in `directory` that extends it.
    pub(super) fn inherited_in(&self, directory: &Path) -> DecodedConfig {
        let mut settings = self.settings.clone();

        let all_globs = [&mut settings.include, &mut settings.exclude]
            .into_iter()
            .chain(settings.schemas.iter_mut().map(|rule| &mut rule.files))
            .chain(settings.overrides.iter_mut().map(|rule| &mut rule.files))
            .chain(settings.fmt_overrides.iter_mut().map(|rule| &mut rule.files));
        for globs in all_globs {
            globs.move_between(&self.directory, directory);
        }

        DecodedConfig { settings, is_inherited: true, ..DecodedConfig::default() }
    }
}
