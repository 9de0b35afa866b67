//! What applies to one file, and the custom lints of a project.

use super::discover::{self, LeavesOut, belongs_to_tool, is_skipped};
use super::file::State;
use super::{Project, RunOptions};
use crate::analysis::custom::CustomLint;
use crate::config::{ConfigError, FILE_NAME, LoadedConfig};
use crate::db::parent;
use crate::languages::{Family, FileType, is_template};
use crate::lint::custom::CustomLints;
use crate::lint::settings::Settings;
use crate::lint::{Declaration, Level};
use crate::lints::CATALOGUE;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// What applies to a file.
pub(crate) struct FileSettings {
    pub(crate) language: &'static str,
    /// Its configuration, followed by those that it extends.
    pub(crate) configurations: Vec<PathBuf>,
    /// Why a search of its directory does not check it.
    pub(crate) skipped: Option<String>,
    /// The lints for its language with their levels, sorted by name.
    pub(crate) levels: Vec<(&'static str, Level)>,
}

impl Project {
    /// Returns the custom lints of the current directory, or the errors in its configuration.
    pub(crate) fn custom_lints_here(
        options: RunOptions,
    ) -> Result<Vec<Arc<CustomLint>>, Vec<ConfigError>> {
        let project = Self::empty(&[], options);
        let lints = project.custom_lints_of(Path::new(FILE_NAME));
        project.check_config().map(|()| lints)
    }

    /// Returns the custom lints of the configuration of the file at `path`.
    pub(crate) fn custom_lints_of(&self, path: &Path) -> Vec<Arc<CustomLint>> {
        let config = self.workspace.finder.loaded_for_file(path);
        CustomLints::of(&config, self.workspace.files()).all.clone()
    }

    /// Returns the custom lints of all configurations of the files. A name can occur several times.
    pub(crate) fn custom_lints(&self) -> Vec<Arc<CustomLint>> {
        let of = |config: &Arc<LoadedConfig>| {
            CustomLints::of(config, self.workspace.files()).all.clone()
        };
        self.workspace.finder.all().iter().flat_map(of).collect()
    }

    /// Checks the file at `path`, with which the project was opened, and returns what applies to it.
    pub(crate) fn settings_of(&mut self, path: &Path) -> FileSettings {
        self.check();
        let files = self.workspace.files();
        let key = self.key(path);
        let config = self.workspace.finder.loaded_for_file(path);
        let language = super::analyzers::language_of(&key, files);
        let is_for_language = |lint: &&&Declaration| {
            let is_same = |family: &Family| family.name().eq_ignore_ascii_case(language);
            let is_for_any = |family: &Family| matches!(family, Family::All | Family::WithSchema);
            lint.languages.iter().any(|family| is_same(family) || is_for_any(family))
        };
        let custom = self.custom_lints_of(path);
        let custom = custom.iter().filter(|lint| lint.applies_to(language)).map(|lint| lint.name);
        let names = CATALOGUE.iter().filter(is_for_language).map(|lint| lint.name).chain(custom);
        let settings = Settings::of(&key, &config, files);
        let level =
            |name| if settings.reports(name) { settings.levels.level(name) } else { Level::Allow };
        let mut levels: Vec<_> = names.map(|name| (name, level(name))).collect();
        levels.sort_unstable();
        let by_content = || match self.files[self.position(path)?].state {
            State::Skipped(skip) => Some(format!("it {}", skip.cause)),
            _ => None,
        };
        FileSettings {
            language,
            configurations: config.path.iter().chain(&config.extended).cloned().collect(),
            skipped: self.why_not_found(path, &config).map(str::to_owned).or_else(by_content),
            levels,
        }
    }

    /// Returns why a search does not find the file at `path`. It starts in the current directory, or else
    /// in that of the file.
    fn why_not_found(&self, path: &Path, config: &LoadedConfig) -> Option<&'static str> {
        let finder = &self.workspace.finder;
        let absolute = finder.absolute(path);
        let below = finder.relative(&absolute);
        let start = if below.is_relative() {
            finder.absolute(Path::new("."))
        } else {
            parent(&absolute).to_owned()
        };
        let is_among = |(found, links): (discover::Discovered, Vec<discover::FileEntry>)| {
            found.files.iter().chain(&links).any(|entry| entry.path == absolute)
        };
        if is_among(self.discover(std::slice::from_ref(&start))) {
            return None;
        }
        let is_hidden =
            |path: &Path| path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."));
        let with_ignored = || {
            let options = self.discover_options(LeavesOut::Excluded);
            discover::discover_with(std::slice::from_ref(&start), &options, &|_, _| true)
        };
        Some(if finder.excludes(&absolute) {
            "`exclude` matches it or one of its directories"
        } else if belongs_to_tool(below) {
            "it is in a directory that a tool manages"
        } else if absolute.strip_prefix(&start).is_ok_and(is_hidden) {
            "it is hidden, or in a hidden directory"
        } else if is_template(path) {
            "it has the name of a template"
        } else if is_among(with_ignored()) {
            "`.gitignore` or another ignore file matches it; `--no-ignore` includes it"
        } else if FileType::recognize(path).is_some() && is_skipped(path, config) {
            "`languages` does not list its language"
        } else {
            "no language has files with this name; `include` can add it"
        })
    }
}
