//! The lints that a project can run: the built-in lints, and the custom lints of its configurations.

pub(crate) use crate::languages::lint_files::custom::CustomLint;

use super::{Overrides, Project};
use crate::config::{Config, ConfigError, FILE_NAME};
use crate::lint::LintDeclaration;
use crate::lint::custom::CustomLints;
use crate::lints::CATALOG;
use crate::source::file_types::{Family, Language};
use crate::text::on_one_line;
use serde::Serialize;
use std::path::Path;
use std::sync::Arc;

impl Project {
    /// Opens a project without files, which has the configuration of the current directory.
    pub(crate) fn open_configuration(options: Overrides) -> Result<Self, Vec<ConfigError>> {
        let project = Self::empty(&[], options);
        project.workspace.finder.for_file(Path::new(FILE_NAME));
        project.check_config()?;
        Ok(project)
    }

    /// Returns the custom lints of the current directory.
    pub(crate) fn custom_lints_here(&self) -> Vec<Arc<CustomLint>> {
        self.custom_lints_of(Path::new(FILE_NAME))
    }

    /// Returns the custom lints of the configuration of the file at `path`.
    pub(crate) fn custom_lints_of(&self, path: &Path) -> Vec<Arc<CustomLint>> {
        self.custom_lints_in(&self.workspace.finder.for_file(path))
    }

    /// Returns the custom lints of all configurations of the files. A name can occur several times.
    pub(crate) fn custom_lints(&self) -> Vec<Arc<CustomLint>> {
        let configs = self.workspace.finder.loaded_configs();
        configs.iter().flat_map(|config| self.custom_lints_in(config)).collect()
    }

    fn custom_lints_in(&self, config: &Config) -> Vec<Arc<CustomLint>> {
        CustomLints::of(config, self.workspace.files()).lints.clone()
    }
}

/// A lint as `rf lints` lists it.
#[derive(Serialize)]
pub(crate) struct LintRow<'a> {
    pub(crate) name: &'a str,
    pub(crate) group: &'a str,
    pub(crate) level: &'a str,
    codes: &'a [&'a str],
    /// The `languages` in one string.
    scope: String,
    /// The languages in which it reports something.
    pub(crate) languages: Vec<&'a str>,
    pub(crate) fix: &'a str,
    pub(crate) summary: String,
}

/// Returns the rows of the built-in lints, followed by the rows of the `custom` lints. With the name of a
/// `language`, only the lints that check its files are returned.
pub(crate) fn lint_rows(
    custom: &[Arc<CustomLint>],
    language: Option<Language>,
) -> Vec<LintRow<'_>> {
    let mut rows = Vec::new();
    for lint in CATALOG {
        if language
            .is_none_or(|language| lint.languages.iter().any(|family| family.includes(language)))
        {
            rows.push(LintRow::built_in(lint));
        }
    }

    for lint in custom {
        if language.is_none_or(|language| lint.applies_to(language)) {
            rows.push(LintRow::custom(lint));
        }
    }
    rows
}

impl<'a> LintRow<'a> {
    fn built_in(lint: &'a LintDeclaration) -> Self {
        let languages: Vec<_> = lint.languages.iter().map(|language| language.name()).collect();
        Self {
            name: lint.name,
            group: lint.group.name(),
            level: lint.group.default_level().name(),
            codes: lint.codes,
            scope: languages.join(", "),
            languages,
            fix: lint.fix.name(),
            summary: lint.summary.to_owned(),
        }
    }

    fn custom(lint: &'a CustomLint) -> Self {
        let languages: Vec<_> = match &lint.languages {
            Some(languages) => languages.iter().map(|language| language.name()).collect(),
            None => vec![Family::All.name()],
        };
        Self {
            name: lint.name,
            group: CustomLint::GROUP,
            level: lint.level.name(),
            codes: &[],
            scope: languages.join(", "),
            languages,
            fix: "",
            summary: on_one_line(lint.message.clone()),
        }
    }
}
