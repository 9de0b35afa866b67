//! The lints that run on each file, with their levels: a combination of the command line and the
//! configuration.

use crate::config::{Config, ConfigError};
use crate::lint::{self, Level, LevelError, Levels, LintSet, Options, Selection, known_names};
use crate::lints;
use std::path::Path;
use std::sync::Arc;

/// Lint options of the command line.
#[derive(Clone, Default, Debug)]
pub struct LintOverrides {
    levels: Vec<(String, Level)>,
    selection: Selection,
}

impl LintOverrides {
    /// Creates the options from levels, in the order in which they apply, and the selected lints.
    pub fn new(levels: Vec<(String, Level)>, selection: Selection) -> Result<Self, LevelError> {
        Levels::resolve(levels.iter().map(|(name, level)| (name.as_str(), *level)))?;
        Ok(Self { levels, selection })
    }

    /// Returns the settings of the file at `path`, whose configuration is `config`.
    fn settings(&self, config: &Config, path: &Path) -> Settings {
        let path = std::path::absolute(path).unwrap_or_default();
        // All names were validated before, so this does not fail.
        let mut levels = Levels::resolve(config.levels_for(&path)).unwrap_or_default();
        self.selection.raise(&mut levels);
        for (name, level) in &self.levels {
            let _ = levels.set(name, *level);
        }
        let is_reported = |lint: &lint::Lint| {
            self.selection.contains(lint) && levels.level(lint.name) != Level::Allow
        };
        let reported = LintSet::of(is_reported);
        Settings { levels, reported, options: Options::of(config, &path) }
    }
}

/// The lint settings of a file.
#[derive(Default, Debug)]
pub(super) struct Settings {
    pub(super) levels: Levels,
    /// The lints whose diagnostics are reported.
    pub(super) reported: LintSet,
    pub(super) options: Options,
}

/// Cache for the settings of files. Only the last settings are kept, because consecutive files
/// usually have the same configuration.
#[derive(Default)]
pub(super) struct SettingsCache(Option<(Arc<Config>, Arc<Settings>)>);

impl SettingsCache {
    pub(super) fn get(
        &mut self,
        overrides: &LintOverrides,
        config: &Arc<Config>,
        path: &Path,
    ) -> Arc<Settings> {
        if let Some((known, settings)) = &self.0
            && Arc::ptr_eq(known, config)
            && config.settings.overrides.is_empty()
        {
            return Arc::clone(settings);
        }
        let settings = Arc::new(overrides.settings(config, path));
        self.0 = Some((Arc::clone(config), Arc::clone(&settings)));
        settings
    }
}

/// Returns errors in a configuration about unknown or invalid lints.
pub(super) fn check_config(config: &Config) -> Vec<ConfigError> {
    let known: Vec<&str> = known_names().chain(lints::renamed::former()).collect();
    let fixed: Vec<&str> =
        lints::ALL.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();
    let mut errors = config.check_names(&known);
    errors.extend(config.check_levels(&fixed));
    errors.extend(lint::check_options(config));
    errors
}
