//! The options that apply to a whole run.

use crate::config::terraform::SourceMapping;
use crate::config::{ConfigChoice, ConfigFinder, ConfigFlags};
use crate::lint::LintOverrides;
use crate::lint::settings::check_config;
use crate::report::format_advice::FormatAdvice;
use crate::source::Documents;
use std::path::PathBuf;
use std::sync::Arc;

/// The options of a whole run. They take precedence over `rf-lint.toml`.
///
/// Start from [`Overrides::default`], and assign the fields that you need.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent flags")]
pub struct Overrides {
    /// Whether ignored files are included, like `--no-ignore`.
    pub no_ignore: bool,
    /// Whether `exclude` also applies to files that are given by name, like `--force-exclude`.
    pub force_exclude: bool,
    /// The number of threads; 0 uses all cores.
    pub threads: usize,
    /// The schema of all files that are neither schemas nor Rootform sources, like `--schema`.
    pub schema: Option<PathBuf>,

    /// Where the configuration comes from.
    pub(crate) config: ConfigChoice,
    pub(crate) config_flags: ConfigFlags,
    /// The selected lints and their levels.
    pub(crate) lints: LintOverrides,
    /// Whether all schemas are read as the latest draft.
    pub(crate) strict_schemas: bool,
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

impl Overrides {
    /// Creates a finder of configurations, which has not read any yet.
    pub(super) fn finder(&self, documents: &Arc<Documents>) -> ConfigFinder {
        ConfigFinder::new(
            self.config.clone(),
            Arc::clone(documents),
            check_config,
            self.config_flags.clone(),
        )
    }
}
