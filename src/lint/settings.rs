//! The lints that run on each file, with their levels: a combination of the command line and the
//! configuration.
//!
//! More lints can *run* than are *reported*. With `--select unused-allow`, the other lints are *unselected*: they
//! run to find out which suppressions are used, and their own diagnostics are dropped.

use super::custom::CustomLints;
use super::level::{WARNINGS, refers_to};
use super::{Levels, LintSet, MISTAKES, check_options, is_likely_mistake, known_names};
use crate::config::{Config, ConfigError, FILE_NAME};
use crate::db::{Derived, Files, GLOBAL_KEY};
use crate::diagnostic::{Diagnostic, Level, lint_aliases};
use crate::languages::interface::{CountsErrors, EnabledPasses, Options};
use crate::languages::lint_files::custom::CustomLint;
use crate::lints;
use crate::source::path::in_current_directory;
use std::path::Path;
use std::sync::Arc;

use super::overrides::LintOverrides;

/// The lint settings of a file.
pub(crate) struct FileLintSettings {
    pub(crate) levels: Levels,
    /// The entries of the configuration that set `fix`. A later entry takes precedence.
    fix_entries: Vec<FixEntry>,
    /// The entries of the configuration and the flags that set the level forbid, in order.
    forbidding_settings: Vec<ForbiddingSetting>,
    /// The built-in lints whose diagnostics are reported.
    pub(crate) reported: LintSet,
    /// The lints that only run for `unused-allow`.
    pub(crate) unselected: Vec<&'static str>,
    /// The `reported` and the `unselected` lints. While fixes are applied, it also has
    /// [all lints that find errors](CountsErrors).
    pub(crate) running: LintSet,
    pub(crate) passes: Arc<EnabledPasses>,
}

/// An entry such as `style = { fix = false }`.
struct FixEntry {
    /// The name of a lint or of a group.
    name: String,
    allows_fix: bool,
}

/// A setting such as `style = "forbid"` or `-F style`.
struct ForbiddingSetting {
    /// The name of a lint or of a group.
    name: String,
    written: String,
}

impl FileLintSettings {
    /// Returns the settings of the file at `path`, whose configuration is `config`. Without
    /// overrides, all files of a configuration share them.
    pub(crate) fn of(path: &Path, config: &Config, files: Files<'_>) -> Arc<Self> {
        if config.is_default() {
            Self::without_config(files)
        } else if config.settings.overrides.is_empty() {
            files.get(&config.directory.join(FILE_NAME))
        } else {
            files.get(path)
        }
    }

    /// Returns the settings that all files without a configuration share.
    pub(crate) fn without_config(files: Files<'_>) -> Arc<Self> {
        files.get_global()
    }

    /// Checks whether the diagnostics of the lint with this name are reported.
    pub(crate) fn reports(&self, name: &str) -> bool {
        self.reported.has(name) || self.reports_custom(name)
    }

    /// Checks whether the user has turned off a built-in lint. Selecting other lints doesn't count.
    pub(crate) fn is_turned_off(&self, name: &str, files: Files<'_>) -> bool {
        !self.levels.is_enabled(name)
            || files.option::<LintOverrides>().is_some_and(|flags| flags.ignores(name))
    }

    fn reports_custom(&self, name: &str) -> bool {
        self.passes.custom.iter().any(|lint| lint.name == name)
            && !self.unselected.contains(&name)
            && self.levels.is_enabled(name)
    }

    /// Checks whether a setting may forbid a built-in lint.
    pub(crate) fn has_forbidding_setting(&self) -> bool {
        !self.forbidding_settings.is_empty()
    }

    /// Returns the setting that forbids `lint`, as the user wrote it.
    pub(super) fn forbidding_setting(&self, lint: &str) -> &str {
        let settings = || self.forbidding_settings.iter().rev();
        let setting = settings()
            .find(|setting| refers_to(&setting.name, lint))
            .or_else(|| settings().find(|setting| [WARNINGS, MISTAKES].contains(&&*setting.name)));

        // Without a setting, it is a custom lint that declares this level.
        setting.map_or("level = \"forbid\"", |setting| &setting.written)
    }

    /// Checks whether the configuration allows the fix of a diagnostic at `level`.
    pub(crate) fn allows_fix(&self, diagnostic: &Diagnostic, level: Level) -> bool {
        let last_entry = self.fix_entries.iter().rfind(|entry| match entry.name.as_str() {
            WARNINGS => level == Level::Warn,
            MISTAKES if self.levels.name_refers_to_mistakes() => is_likely_mistake(diagnostic),
            name => refers_to(name, diagnostic.lint),
        });
        last_entry.is_none_or(|entry| entry.allows_fix)
    }
}

impl Derived for FileLintSettings {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let config =
            if path.as_os_str() == GLOBAL_KEY { Arc::default() } else { files.config(path) };
        let custom = CustomLints::of(&config, files);
        let no_overrides = LintOverrides::default();
        let command_line = files.option().unwrap_or(&no_overrides);
        let counts_errors = files.option::<CountsErrors>().is_some();
        let path = in_current_directory(path);

        let levels = command_line.levels_for(&config, &custom.lints, &path);
        let reported = command_line.reported_lints(&levels);
        let unselected = command_line.unselected_lints(reported, &levels, &custom.lints);
        let running = reported.or(LintSet::matching(|lint| {
            (counts_errors && lint.is_guarded()) || unselected.contains(&lint.name)
        }));

        let mut passes = running.passes(Options::of(&config, &path));
        passes.migrations.clone_from(&custom.migrations);
        passes.custom_names = suppressible_names(&custom.lints);
        passes.custom = custom
            .lints
            .iter()
            .filter(|lint| {
                is_custom_selected(lint, command_line, &levels, &config)
                    || unselected.contains(&lint.name)
            })
            .cloned()
            .collect();

        let fix_entries = fix_entries(&config, &path);

        // Fast path: the search reads every table, and few configurations forbid anything.
        let forbidding_settings = if levels.forbids_any() {
            forbidding_settings(&config, command_line, &path)
        } else {
            Vec::new()
        };
        Self {
            levels,
            fix_entries,
            forbidding_settings,
            reported,
            unselected,
            running,
            passes: Arc::new(passes),
        }
    }
}

/// Checks whether a custom lint has to run for the sake of its own diagnostics.
fn is_custom_selected(
    lint: &CustomLint,
    command_line: &LintOverrides,
    levels: &Levels,
    config: &Config,
) -> bool {
    // With `[[overrides]]`, a lint that is off for this file may be on for a different file of the same unit.
    let may_be_enabled = levels.is_enabled(lint.name) || !config.settings.overrides.is_empty();
    may_be_enabled && command_line.selects_custom(lint.name)
}

/// Returns the names by which an `allow` comment can refer to the `custom` lints.
fn suppressible_names(custom: &[Arc<CustomLint>]) -> Vec<&'static str> {
    if custom.is_empty() {
        return Vec::new();
    }
    custom.iter().map(|lint| lint.name).chain([CustomLint::GROUP]).collect()
}

/// Returns the entries that set `fix` for the file at the absolute `path`.
fn fix_entries(config: &Config, path: &Path) -> Vec<FixEntry> {
    let mut entries = Vec::new();
    for setting in config.lints_for(path) {
        if let Some(allows_fix) = setting.fix() {
            entries.push(FixEntry { name: setting.name.value.clone(), allows_fix });
        }
    }
    entries
}

/// Returns the settings of the level forbid for the file at the absolute `path`.
fn forbidding_settings(
    config: &Config,
    command_line: &LintOverrides,
    path: &Path,
) -> Vec<ForbiddingSetting> {
    let mut settings = Vec::new();
    let mut add =
        |name: &str, written| settings.push(ForbiddingSetting { name: name.to_owned(), written });

    for (name, level) in config.levels_for(path) {
        if level == Level::Forbid {
            add(name, format!("{name} = \"forbid\""));
        }
    }
    for name in command_line.forbidden_names() {
        add(name, format!("-F {name}"));
    }
    settings
}

/// Returns errors in a configuration about unknown or invalid lints.
pub(crate) fn check_config(config: &Config) -> Vec<ConfigError> {
    let custom = CustomLints::read(config);
    if !custom.errors.is_empty() {
        return custom.errors;
    }

    let custom_names = || custom.lints.iter().map(|lint| lint.name).chain([CustomLint::GROUP]);
    let valid_names: Vec<&str> =
        known_names().chain(lint_aliases::accepted_aliases()).chain(custom_names()).collect();
    let with_fixed_level: Vec<&str> =
        lints::CATALOG.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();

    let mut errors = config.check_names(&valid_names);
    errors.extend(config.check_levels(&with_fixed_level));
    errors.extend(check_options(config));
    // The options of `mistakes` were just checked, even if it is a custom lint.
    for name in custom_names().filter(|name| *name != MISTAKES) {
        errors.extend(config.check_options(name, &[]));
    }
    errors
}
