//! The lints that run on each file, with their levels: a combination of the command line and the
//! configuration.

use crate::analysis::{Options, Passes};
use crate::config::{Config, ConfigError, FILE_NAME};
use crate::db::{Derived, Files};
use crate::lint::{self, Declaration, Level, LevelError, Levels, LintSet, Selection, known_names};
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
        let is_reported = |lint: &Declaration| {
            self.selection.lints().has(lint.name) && levels.level(lint.name) != Level::Allow
        };
        let reported = LintSet::matching(is_reported);
        Settings { levels, reported, passes: Arc::new(reported.passes(Options::of(config, &path))) }
    }
}

/// The lint settings of a file.
pub(crate) struct Settings {
    pub(crate) levels: Levels,
    /// The lints whose diagnostics are reported.
    pub(crate) reported: LintSet,
    pub(crate) passes: Arc<Passes>,
}

impl Derived for Settings {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let default = LintOverrides::default();
        let config = if path.as_os_str().is_empty() { Arc::default() } else { files.config(path) };
        files.option().unwrap_or(&default).settings(&config, path)
    }
}

impl Settings {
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
pub(crate) fn check_config(config: &Config) -> Vec<ConfigError> {
    let known: Vec<&str> = known_names().chain(lints::renamed::former()).collect();
    let fixed: Vec<&str> =
        lints::CATALOGUE.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();
    let mut errors = config.check_names(&known);
    errors.extend(config.check_levels(&fixed));
    errors.extend(lint::check_options(config));
    errors
}
