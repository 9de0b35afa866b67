//! The lints that run on each file, with their levels: a combination of the command line and the
//! configuration.

use super::custom::CustomLints;
use super::level::refers_to;
use crate::analysis::{CountsErrors, Options, Passes};
use crate::config::{Config, ConfigError, FILE_NAME, LoadedConfig};
use crate::db::{Derived, Files};
use crate::lint::{self, Declaration, Level, LevelError, Levels, LintSet, Selection, known_names};
use crate::lint_files::custom::CustomLint;
use crate::lints;
use crate::path::in_current_directory;
use std::path::Path;
use std::sync::Arc;

/// Lint options of the command line.
#[derive(Clone, Default, Debug)]
pub struct LintOverrides {
    levels: Vec<(String, Level)>,
    selection: Selection,
    /// The names in `--select` and `--ignore`, for the custom lints among them.
    select: Vec<String>,
    ignore: Vec<String>,
}

impl LintOverrides {
    /// Creates the options from levels, in the order in which they apply, and the selected lints.
    pub fn new(levels: Vec<(String, Level)>, selection: Selection) -> Result<Self, LevelError> {
        Levels::resolve(levels.iter().map(|(name, level)| (name.as_str(), *level)))?;
        Ok(Self { levels, selection, ..Self::default() })
    }

    /// Like [`Self::new`], but accepts unknown names, because they may refer to custom lints.
    pub(crate) fn with_custom(
        levels: Vec<(String, Level)>,
        select: Vec<String>,
        ignore: Vec<String>,
    ) -> Result<Self, LevelError> {
        let selection = Selection::ignoring_unknown(&select, &ignore)?;
        let built_in = levels.iter().filter(|(name, _)| Declaration::named(name).is_some());
        Levels::resolve(built_in.map(|(name, level)| (name.as_str(), *level)))?;
        Ok(Self { levels, selection, select, ignore })
    }

    /// Checks whether `--select` and `--ignore` let the custom lint with this name run.
    fn selects_custom(&self, name: &str) -> bool {
        let is_in = |names: &[String]| names.iter().any(|given| given == name);
        (self.selection.includes_custom() || is_in(&self.select)) && !is_in(&self.ignore)
    }

    /// Returns the settings of the file at `path`, whose configuration is `config`.
    fn settings(
        &self,
        config: &Config,
        own: &CustomLints,
        path: &Path,
        counts_errors: bool,
    ) -> Settings {
        let custom = &own.all;
        let path = in_current_directory(path);
        let levels = self.levels_for(config, custom, &path);

        let is_enabled = |name: &str| levels.level(name) != Level::Allow;
        let reported = LintSet::matching(|lint| {
            self.selection.lints().has(lint.name) && is_enabled(lint.name)
        });

        // Only a lint that runs can show that its suppression is unused.
        let mut unselected = Vec::new();
        if self.selection.is_explicit() && reported.has(lints::unused_allow::NAME) {
            let full = Self {
                selection: Selection::ignoring_unknown(&[], &self.ignore).unwrap_or_default(),
                ..self.clone()
            };
            let selected = full.selection.lints().iter().map(|lint| lint.name);
            let built_in = selected.filter(|name| !reported.has(name));
            let own = custom
                .iter()
                .map(|lint| lint.name)
                .filter(|name| full.selects_custom(name) && !self.selects_custom(name));
            unselected.extend(built_in.chain(own).filter(|name| is_enabled(name)));
        }
        let running = reported.or(LintSet::matching(|lint| {
            (counts_errors && lint.finds_errors()) || unselected.contains(&lint.name)
        }));

        let mut passes = running.passes(Options::of(config, &path));
        passes.migrations.clone_from(&own.migrations);

        // With `[[overrides]]`, a custom lint runs even if it is off for this file, because it may be on for
        // a different file of the same unit.
        let has_overrides = !config.settings.overrides.is_empty();
        for lint in custom {
            passes.custom_names.push(lint.name);
            let is_selected =
                self.selects_custom(lint.name) && (is_enabled(lint.name) || has_overrides);
            if is_selected || unselected.contains(&lint.name) {
                passes.custom.push(Arc::clone(lint));
            }
        }
        if !custom.is_empty() {
            passes.custom_names.push(CustomLint::GROUP);
        }

        let entries = config.lints_for(&path);
        let fix_entries =
            entries.filter_map(|entry| Some((entry.name.value.clone(), entry.fix()?))).collect();

        Settings { levels, fix_entries, reported, unselected, running, passes: Arc::new(passes) }
    }

    /// Returns the levels for the file at `path`. The configuration applies first, then `--select`,
    /// and then the levels on the command line.
    fn levels_for(&self, config: &Config, custom: &[Arc<CustomLint>], path: &Path) -> Levels {
        let mut levels =
            Levels::with_custom(custom.iter().map(|lint| (lint.name, lint.level)).collect());

        // Errors of `set` are ignored: the names were validated before, but the command line can name a
        // custom lint that only a different configuration defines.
        for (name, level) in config.levels_for(path) {
            let _ = levels.set(name, level);
        }

        self.selection.raise(&mut levels);
        if self.selection.is_explicit() {
            for lint in custom.iter().filter(|lint| self.selects_custom(lint.name)) {
                let raised = levels.level(lint.name).max(Level::Warn);
                let _ = levels.set(lint.name, raised);
            }
        }

        for (name, level) in &self.levels {
            let _ = levels.set(name, *level);
        }
        levels
    }
}

/// The lint settings of a file.
pub(crate) struct Settings {
    pub(crate) levels: Levels,
    /// The names of the entries that set `fix`, with its value. Later ones take precedence.
    fix_entries: Vec<(String, bool)>,
    /// The built-in lints whose diagnostics are reported.
    pub(crate) reported: LintSet,
    /// The lints that only run for `unused-allow`.
    pub(crate) unselected: Vec<&'static str>,
    /// Both of these, and while fixes are applied also [all that find errors](CountsErrors).
    pub(crate) running: LintSet,
    pub(crate) passes: Arc<Passes>,
}

impl Derived for Settings {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        // The empty path is the key for all files without a configuration; see `Settings::of`.
        let config = if path.as_os_str().is_empty() { Arc::default() } else { files.config(path) };
        let custom = CustomLints::of(&config, files);

        let default = LintOverrides::default();
        let overrides = files.option().unwrap_or(&default);
        overrides.settings(&config, &custom, path, CountsErrors::is_set(files))
    }
}

impl Settings {
    /// Checks whether the diagnostics of the lint with this name are reported.
    pub(crate) fn reports(&self, name: &str) -> bool {
        let is_custom = || self.passes.custom.iter().any(|lint| lint.name == name);
        self.reported.has(name)
            || (is_custom()
                && !self.unselected.contains(&name)
                && self.levels.level(name) != Level::Allow)
    }

    /// Checks whether the configuration allows the fix of a diagnostic of the lint `name` at `level`.
    pub(crate) fn allows_fix(&self, name: &str, level: Level) -> bool {
        let applies = |setting: &str| {
            refers_to(setting, name) || (setting == "warnings" && level == Level::Warn)
        };
        let last = self.fix_entries.iter().rfind(|(setting, _)| applies(setting));
        last.is_none_or(|(_, is_allowed)| *is_allowed)
    }

    /// Returns the settings of the file at `path`, whose configuration is `config`. Without
    /// overrides, all files of a configuration share them.
    pub(crate) fn of(path: &Path, config: &Config, files: Files<'_>) -> Arc<Self> {
        if config.path.is_none() {
            files.get(Path::new(""))
        } else if config.settings.overrides.is_empty() {
            files.get(&config.directory.join(FILE_NAME))
        } else {
            files.get(path)
        }
    }
}

/// Returns errors in a configuration about unknown or invalid lints.
pub(crate) fn check_config(config: &LoadedConfig) -> Vec<ConfigError> {
    let custom = CustomLints::read(config);
    if !custom.errors.is_empty() {
        return custom.errors;
    }

    let custom_names = || custom.all.iter().map(|lint| lint.name).chain([CustomLint::GROUP]);
    let known: Vec<&str> =
        known_names().chain(lints::renamed::former()).chain(custom_names()).collect();
    let fixed: Vec<&str> =
        lints::CATALOGUE.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();

    let mut errors = config.check_names(&known);
    errors.extend(config.check_levels(&fixed));
    errors.extend(lint::check_options(config));
    errors.extend(custom_names().flat_map(|name| config.check_options(name, &[])));
    errors
}
