//! What a run is set up with: the effective settings of a file, the custom lints, the providers and the environments.

use super::discovery::discover::{self, Bounds, LeavesOut, belongs_to_tool, is_skipped};
use super::file::State;
use super::{Project, RunOptions};
use crate::config::{ConfigError, FILE_NAME, LoadedConfig};
use crate::db::{Files, parent};
use crate::diagnostic::omission::Totals;
use crate::languages::{Family, FileType, is_template};
use crate::lint::Level;
use crate::lint::custom::CustomLints;
use crate::lint::settings::Settings;
use crate::lint_files::custom::CustomLint;
use crate::lints::CATALOGUE;
use crate::providers::{Catalog, Options, Upgrade, Use};
use crate::terraform::environments::declared::{Environment, Flags};
use crate::terraform::environments::listing::Overview;
use crate::terraform::evaluation::request::Request;
use crate::terraform::model::FileDefinitions;
use crate::terraform::providers::save::SchemaFile;
use foldhash::HashSet;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The effective settings of a file.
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
    /// Sets the options for providers, and reads the exported schemas that they and the configurations
    /// name. Call it before the first check. Returns an error if an export cannot be read, or
    /// an upgrade has no schema.
    pub(crate) fn load_providers(&mut self, mut options: Options) -> Result<(), String> {
        for path in &mut options.exports {
            *path = self.workspace.finder.absolute(path);
        }

        for upgrade in &mut options.upgrades {
            upgrade.resolve(&self.any_directory(), self.workspace.files())?;
        }
        self.workspace.set_option(options);

        // One file of each configuration is enough to read all of its exports.
        let mut seen_configs = HashSet::default();
        let changed = self.scope.changed.iter().flatten().map(PathBuf::as_path);
        let of_files =
            self.files.iter().filter(|file| seen_configs.insert(Arc::as_ptr(&file.entry.config)));
        for path in of_files.map(|file| &*file.key).chain(changed) {
            if let Some(error) = &Catalog::of(path, self.workspace.files()).error {
                return Err(error.clone());
            }
        }
        Ok(())
    }

    /// Returns the files that look like a configuration, but have no effect because of their names.
    pub(crate) fn misnamed_configs(&self) -> Vec<PathBuf> {
        self.workspace.finder.misnamed()
    }

    /// Returns a directory in the repository of the files.
    pub(super) fn any_directory(&self) -> PathBuf {
        let without_files = || self.workspace.key(Path::new(FILE_NAME));
        parent(&self.files.first().map_or_else(without_files, |file| file.key.to_path_buf()))
            .to_owned()
    }

    /// Returns the [`Options::upgrades`], with their complete names and versions.
    pub(crate) fn upgrades(&self) -> &[Upgrade] {
        crate::terraform::upgrade::upgrades(self.workspace.files())
    }

    /// Returns the providers of the units of the requested files, each with the path of its unit.
    pub(crate) fn providers(&self) -> Vec<(PathBuf, Use)> {
        let files = self.workspace.files();
        let mut seen = HashSet::default();
        let mut found = Vec::new();
        for file in self.files.requested() {
            if let Some(analyzer) = super::analyzers::of(&file.key, files)
                && let Some(unit) = analyzer.unit_of(&file.key, files)
                && seen.insert((std::ptr::from_ref(analyzer), unit.clone()))
            {
                let uses = analyzer.providers(&unit, files).into_iter();
                found.extend(uses.map(|provider| (files.shown(&unit).to_owned(), provider)));
            }
        }
        found
    }

    /// See [`SchemaFile::all`].
    pub(crate) fn schema_files(
        &self,
        export: BTreeMap<String, String>,
        directory: &Path,
    ) -> Result<Vec<SchemaFile>, String> {
        SchemaFile::all(export, &self.workspace.key(directory), self.workspace.files())
    }

    /// Replaces the environments of all root modules. Call it before the first check.
    pub(crate) fn set_environment(&mut self, environment: Environment) {
        let flags = Flags::new(environment, |path| self.workspace.key(path));
        self.workspace.set_option(flags);
        self.scope.has_one_environment = true;
    }

    /// Sets the [`Request`] of `rf eval`. The `added` inputs replace the environments, unless one of these is selected.
    pub(crate) fn set_request(
        &mut self,
        directory: &Path,
        environment: Option<String>,
        added: Option<Environment>,
        shows_files: bool,
    ) {
        let flags = added.map(|added| Flags::new(added, |path| self.workspace.key(path)));
        let added = flags.as_ref().map(|flags| Arc::clone(&flags.0.present[0]));
        if let Some(flags) = flags.filter(|_| environment.is_none()) {
            self.workspace.set_option(flags);
        }
        self.workspace.set_option(Request {
            directory: self.workspace.key(directory),
            environment,
            added,
            shows_files,
        });
    }

    /// Returns the key of a path, with the files that questions about it are answered from.
    pub(crate) fn locate(&self, path: &Path) -> (PathBuf, Files<'_>) {
        (self.workspace.key(path), self.workspace.files())
    }

    /// Returns the number of resources and of module calls in the checked Terraform files.
    pub(crate) fn totals(&self) -> Totals {
        let files = self.workspace.files();
        let mut totals = Totals::default();
        for file in self.files.iter().filter(|file| {
            files.file_type(&file.key).language.name == FileType::TERRAFORM.language.name
        }) {
            for definition in &files.get::<FileDefinitions>(&file.key).definitions {
                totals.resources += usize::from(definition.resource().is_some());
                totals.calls += usize::from(definition.call().is_some());
            }
        }
        totals
    }

    pub(crate) fn environments(&self) -> Overview {
        let paths: Vec<&Path> = self.files.iter().map(|file| &*file.key).collect();
        Overview::of(&paths, &self.workspace.finder.all(), self.workspace.files())
    }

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
        let lints_of = |config: &Arc<LoadedConfig>| {
            CustomLints::of(config, self.workspace.files()).all.clone()
        };
        self.workspace.finder.all().iter().flat_map(lints_of).collect()
    }

    /// Checks the file at `path`, with which the project was opened, and returns its settings.
    pub(crate) fn settings_of(&mut self, path: &Path) -> FileSettings {
        self.check();

        let config = self.workspace.finder.loaded_for_file(path);
        let language =
            super::analyzers::language_of(&self.workspace.key(path), self.workspace.files());
        let levels = self.lint_levels(path, language, &config);
        let skipped = match self.why_not_found(path, &config) {
            Some(reason) => Some(reason.to_owned()),
            None => self.why_skipped(path),
        };

        let configurations = config.path.iter().chain(&config.extended).cloned().collect();
        FileSettings { language, configurations, skipped, levels }
    }

    /// Returns the built-in and custom lints for `language` with their levels in a file, sorted by name.
    fn lint_levels(
        &self,
        path: &Path,
        language: &'static str,
        config: &LoadedConfig,
    ) -> Vec<(&'static str, Level)> {
        let has_language = |family: &Family| {
            family.name().eq_ignore_ascii_case(language)
                || matches!(family, Family::All | Family::WithSchema)
        };
        let built_in = CATALOGUE.iter().filter(|lint| lint.languages.iter().any(has_language));
        let custom = self.custom_lints_of(path);
        let custom = custom.iter().filter(|lint| lint.applies_to(language));
        let names = built_in.map(|lint| lint.name).chain(custom.map(|lint| lint.name));

        let settings = Settings::of(&self.workspace.key(path), config, self.workspace.files());
        let level =
            |name| if settings.reports(name) { settings.levels.level(name) } else { Level::Allow };
        let mut levels: Vec<_> = names.map(|name| (name, level(name))).collect();
        levels.sort_unstable();
        levels
    }

    /// Returns why the last check has skipped the file at `path`, if it has.
    fn why_skipped(&self, path: &Path) -> Option<String> {
        match self.files[self.position(path)?].state {
            State::Skipped(skip) => Some(format!("it {}", skip.cause)),
            _ => None,
        }
    }

    /// Returns why a search does not find the file at `path`. The search starts in the current
    /// directory if the file is below it, or else in the directory of the file.
    fn why_not_found(&self, path: &Path, config: &LoadedConfig) -> Option<&'static str> {
        let finder = &self.workspace.finder;
        let absolute = finder.absolute(path);
        let relative = finder.relative(&absolute);
        let is_below_current_directory = relative.is_relative();
        let start = if is_below_current_directory {
            finder.absolute(Path::new("."))
        } else {
            parent(&absolute).to_owned()
        };

        let contains_file = |(found, links): (discover::Discovered, Vec<discover::FileEntry>)| {
            found.files.iter().chain(&links).any(|entry| entry.path == absolute)
        };
        if contains_file(self.scope.discover(std::slice::from_ref(&start), &self.workspace)) {
            return None;
        }

        let is_hidden =
            |path: &Path| path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."));
        let search_with_ignored = || {
            let options = self.scope.search_options(LeavesOut::Excluded, &self.workspace);
            discover::discover_with(
                std::slice::from_ref(&start),
                &options,
                Bounds { may_leave: &|_, _| true, is_entered: &|_| true },
            )
        };
        Some(if finder.excludes(&absolute) {
            "`exclude` matches it or one of its directories"
        } else if belongs_to_tool(relative) {
            "it is in a directory that a tool manages"
        } else if absolute.strip_prefix(&start).is_ok_and(is_hidden) {
            "it is hidden, or in a hidden directory"
        } else if is_template(path) {
            "it has the name of a template"
        } else if contains_file(search_with_ignored()) {
            "`.gitignore` or another ignore file matches it; `--no-ignore` includes it"
        } else if FileType::recognize(path).is_some() && is_skipped(path, config) {
            "`languages` does not list its language"
        } else {
            "no language has files with this name; `include` can add it"
        })
    }
}
