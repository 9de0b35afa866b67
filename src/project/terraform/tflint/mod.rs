//! Finds `.tflint.hcl` and `.tflint.json`, and converts them to the tables `[lints]` and
//! `[[terraform.environments]]`.

mod environment;
mod levels;
mod naming;
mod options;
mod settings;

use crate::config;
use crate::db::parent;
use crate::project::Project;
use crate::quoting::path_for_shell;
use crate::source::ReadError;
use crate::text::PathText;
use indexmap::IndexSet;
use settings::TflintSettings;
use std::path::{Path, PathBuf};
use thiserror::Error;

/// The names of the configuration, in the order in which `tflint` looks for them.
const FILE_NAMES: [&str; 2] = [".tflint.hcl", ".tflint.json"];

/// A configuration of `tflint`, as parts of an `rf-lint.toml`.
pub(crate) struct ConvertedSettings {
    /// The lines of `[lints]`.
    pub(crate) lint_lines: String,
    /// The table for `varfile` and `variables`, if one of them is set.
    pub(crate) environment_table: Option<String>,
    /// The names of the settings that were not converted.
    pub(crate) unconverted_names: Vec<String>,
}

/// Reason why a configuration of `tflint` cannot be converted.
#[derive(Debug, Error)]
pub(crate) enum TflintError {
    #[error(transparent)]
    Unreadable(#[from] ReadError),
    #[error("run `rf lint {}` to see its syntax errors", path_for_shell(&path.with_slashes()))]
    InvalidHcl { path: PathBuf },
    #[error("it is not valid JSON")]
    InvalidJson,
    /// HCL accepts the JSON, but `serde_json` does not.
    #[error(transparent)]
    UnsupportedJson(#[from] serde_json::Error),
}

/// Converts the configuration of `tflint` at `path`.
pub(crate) fn convert(path: &Path) -> Result<ConvertedSettings, TflintError> {
    let mut settings = TflintSettings::read(path)?;
    let lint_lines = levels::lint_lines(&mut settings);
    let environment_table = environment::environment_table(&mut settings);
    Ok(ConvertedSettings {
        lint_lines,
        environment_table,
        unconverted_names: settings.into_unconverted(),
    })
}

/// Returns the path of the configuration of `tflint` in a directory.
pub(crate) fn config_in(directory: &Path) -> Option<PathBuf> {
    FILE_NAMES.iter().map(|name| directory.join(name)).find(|path| path.exists())
}

impl Project {
    /// Returns the configurations of `tflint` that have no `rf-lint.toml` next to them.
    pub(crate) fn unconverted_tflint_configs(&self) -> impl Iterator<Item = PathBuf> {
        self.tflint_directories()
            .into_iter()
            .filter_map(config_in)
            .filter(|path| path.is_file() && !path.with_file_name(config::FILE_NAME).exists())
    }

    /// Returns the first configuration of `tflint` that has no `rf-lint.toml` next to it or above it.
    pub(crate) fn unreplaced_tflint_config(&self) -> Option<PathBuf> {
        self.unconverted_tflint_configs().find(|path| !is_below_rf_config(path))
    }

    /// Returns the directories in which `tflint` may be configured: the current directory, the
    /// directories of the Terraform files, and their ancestors.
    fn tflint_directories(&self) -> IndexSet<&Path> {
        let is_terraform = |path: &&Path| path.as_os_str().as_encoded_bytes().ends_with(b".tf");
        let mut modules: Vec<_> = self.paths().filter(is_terraform).map(parent).collect();
        modules.dedup();

        let mut directories = IndexSet::from([Path::new("")]);
        for module in modules {
            for directory in module.ancestors() {
                // If the set has a directory, it has its ancestors too.
                if !directories.insert(directory) {
                    break;
                }
            }
        }
        directories
    }
}

fn is_below_rf_config(path: &Path) -> bool {
    let Ok(path) = std::path::absolute(path) else { return false };
    path.ancestors().any(|directory| directory.join(config::FILE_NAME).exists())
}
