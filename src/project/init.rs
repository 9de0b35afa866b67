//! The engine of `rf init`: the text of a new `rf-lint.toml`, and the JSON Schema of that file.

use super::terraform::tflint;
use super::terraform::tflint::{ConvertedSettings, TflintError};
use crate::config::{EXAMPLE, FILE_NAME, Leveled, json_schema};
use crate::diagnostic::lint_aliases;
use crate::lint::{Group, LintDeclaration, MISTAKES, known_names};
use crate::quoting::toml_string;
use crate::source::is_repository_root;
use crate::source::temp_file::write_whole;
use crate::text::PathText;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// The settings of `rf init --recommended`.
pub(crate) const RECOMMENDED: &str = include_str!("recommended.toml");

/// The settings that a new configuration starts with.
#[derive(Clone, Copy)]
pub(crate) enum StartingSettings {
    /// The main settings with their defaults. Below another configuration there are none, since they would replace the
    /// inherited ones.
    Defaults,
    Recommended,
}

/// A configuration for the current directory that is not written yet.
pub(crate) struct NewConfig {
    settings: StartingSettings,
    /// The relative path of the configuration that it extends.
    pub(crate) extends: Option<String>,
    pub(crate) tflint: Option<TflintConversion>,
}

/// The configuration of `tflint` in the current directory, with the result of converting it.
pub(crate) struct TflintConversion {
    pub(crate) path: PathBuf,
    pub(crate) result: Result<ConvertedSettings, TflintError>,
}

impl NewConfig {
    pub(crate) fn for_current_directory(settings: StartingSettings) -> Self {
        let tflint = tflint::config_in(Path::new(""))
            .map(|path| TflintConversion { result: tflint::convert(&path), path });
        Self { settings, extends: find_config_above(), tflint }
    }

    /// Writes the file. Fails with [`io::ErrorKind::AlreadyExists`] if the directory has a configuration.
    pub(crate) fn write(&self) -> io::Result<()> {
        let text = self.text();
        let overwrite = false;
        write_whole(Path::new(FILE_NAME), overwrite, |file| file.write_all(text.as_bytes()))
    }

    /// Returns the text, which ends with `[lints]`, so that a level can be appended to it.
    fn text(&self) -> String {
        let settings = self.starting_text();
        let Some(TflintConversion { path, result: Ok(converted) }) = &self.tflint else {
            return settings;
        };

        let environment_table = converted.environment_table.as_deref().unwrap_or_default();
        format!(
            "{}\n# Converted from `{}`.\n{}",
            settings.replacen("\n[lints]\n", &format!("{environment_table}\n[lints]\n"), 1),
            path.with_slashes(),
            converted.lint_lines
        )
    }

    fn starting_text(&self) -> String {
        let extension = self.extends.as_deref().map_or_default(|path| {
            format!(
                "# The settings of the following file apply here too, unless this one changes them.\n\
                 extend = {}\n\n",
                toml_string(path)
            )
        });

        extension
            + match self.settings {
                StartingSettings::Defaults if self.extends.is_some() => "[lints]\n",
                StartingSettings::Defaults => EXAMPLE,
                StartingSettings::Recommended => RECOMMENDED,
            }
    }
}

/// Returns the relative path of the nearest configuration above the current directory, within its repository.
fn find_config_above() -> Option<String> {
    let current = std::env::current_dir().ok()?;
    for (depth, directory) in current.ancestors().enumerate() {
        if depth > 0 && directory.join(FILE_NAME).exists() {
            return Some("../".repeat(depth) + FILE_NAME);
        }
        if is_repository_root(directory) {
            break;
        }
    }
    None
}

/// Returns the JSON Schema of `rf-lint.toml`.
pub(crate) fn config_schema() -> serde_json::Value {
    let keys: Vec<_> =
        known_names().chain(lint_aliases::accepted_aliases()).map(describe_lint_key).collect();
    json_schema(&keys)
}

/// Describes a key of `[lints]`: a lint, a group, `all`, `mistakes` or `warnings`.
fn describe_lint_key(name: &'static str) -> Leveled<'static> {
    if let Some(lint) = LintDeclaration::named(name) {
        return Leveled {
            name,
            about: lint.summary,
            fixed: lint.fixed_level,
            options: lint.options,
        };
    }

    let about = match Group::from_name(name) {
        Some(group) => group.about(),
        None if name == "all" => "all lints",
        None if name == MISTAKES => "the warnings that are likely mistakes; `deny` is recommended",
        None => "all lints at level `warn`",
    };
    Leveled { name, about, fixed: false, options: &[] }
}
