//! The options that apply to a whole run.

use super::LintOverrides;
use crate::config::terraform::SourceMapping;
use crate::config::{ConfigChoice, ConfigFinder, ConfigFlags};
use crate::lint::settings::check_config;
use crate::report::format_advice::FormatAdvice;
use crate::source::Documents;
use std::path::PathBuf;
use std::sync::Arc;

/// Options of the command line that apply to the whole run.
#[derive(Clone, Default)]
pub struct Overrides {
    /// Source of the configuration.
    pub config: ConfigChoice,
    /// Whether ignored files are included.
    pub no_ignore: bool,
    /// Whether `exclude` also applies to files that are given by name.
    pub force_exclude: bool,
    /// The number of threads; 0 uses all cores.
    pub threads: usize,
    /// The selected lints and their levels.
    pub lints: LintOverrides,
    /// The schema of all files that are neither schemas nor Rootform sources.
    pub schema: Option<PathBuf>,
    /// Whether all schemas are read as the latest draft.
    pub strict_schemas: bool,
}

/// All options of a run: the public [`Overrides`] and the internal ones.
#[derive(Clone, Default)]
pub(crate) struct RunOptions {
    pub(crate) overrides: Overrides,
    pub(crate) config_flags: ConfigFlags,
    /// The entries of `--source-map`. Their directories are relative to the current directory.
    pub(crate) source_map: Vec<SourceMapping>,
    /// Whether a check also reports the files that are not formatted.
    pub(crate) checks_format: bool,
    /// Whether the baseline has no effect.
    pub(crate) ignores_baseline: bool,
    /// Whether all files get the canonical form, whatever their configuration says.
    pub(crate) canonical: bool,
    /// What the help for an unformatted file suggests.
    pub(crate) format_advice: FormatAdvice,
}

impl From<Overrides> for RunOptions {
    fn from(overrides: Overrides) -> Self {
        Self { overrides, ..Self::default() }
    }
}

impl RunOptions {
    /// Creates a finder of configurations, which has not read any yet.
    pub(super) fn finder(&self, documents: &Arc<Documents>) -> ConfigFinder {
        let choice = self.overrides.config.clone();
        ConfigFinder::with_flags(
            choice,
            Arc::clone(documents),
            Box::new(check_config),
            self.config_flags.clone(),
        )
    }
}
