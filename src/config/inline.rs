//! The settings that `--config KEY=VALUE` gives on the command line.

use super::Globs;
use super::decode::DecodedConfig;
use std::sync::Arc;

/// What the command line changes in every configuration.
#[derive(Clone, Default)]
pub(crate) struct ConfigFlags {
    /// Further files to skip, relative to the current directory.
    pub(crate) exclude: Globs,
    pub(crate) settings: Vec<InlineSetting>,
}

/// One setting, like `fmt.line-width=120`. Its paths are relative to the current directory.
#[derive(Clone, Debug)]
pub(crate) struct InlineSetting {
    /// The dotted key, without spaces and quotes.
    pub(super) key: String,
    /// The setting as a line of TOML.
    pub(super) text: Arc<str>,
}

impl InlineSetting {
    /// What messages show in place of the path of a configuration.
    pub(crate) const ORIGIN: &str = "--config";

    /// Reads an `argument` of the form `KEY=VALUE`. The decoder reports an invalid key or value later.
    pub(crate) fn parse(argument: &str) -> Option<Self> {
        let (key, value) = argument.split_once('=')?;

        // A shell removes the quotes from `fmt.style="full"` and `terraform.version="1.12"`.
        let is_bare_text = !value.contains(['"', '\'', '[', '{', '\n'])
            && value.trim().parse::<i64>().is_err()
            && value.trim().parse::<bool>().is_err();
        let text =
            if is_bare_text { format!("{key}='{}'", value.trim()) } else { argument.to_owned() };
        Some(Self { key: key.replace([' ', '"', '\''], ""), text: text.into() })
    }

    /// Returns the table or top-level key that it sets, like `fmt`.
    pub(crate) fn table(&self) -> &str {
        self.key.split('.').next().unwrap_or_default()
    }

    /// Empties the list that it sets, if any. Unlike a configuration that extends another, it replaces a list.
    pub(super) fn clear_list(&self, config: &mut DecodedConfig) {
        let DecodedConfig { settings, more, .. } = config;
        match self.key.as_str() {
            "files.include" => settings.include.clear(),
            "files.exclude" => settings.exclude.clear(),
            "link.dialects" => settings.link.dialects.clear(),
            "schema" => settings.schemas.clear(),
            "schema-map" => settings.schema_map.clear(),
            "overrides" => {
                settings.overrides.clear();
                more.fmt_overrides.clear();
            }
            "terraform.environments" => more.terraform.environments.clear(),
            "terraform.generated-files" => more.terraform.generated_files = None,
            "terraform.provider-schemas" => more.provider_schemas.clear(),
            "terraform.source-map" => more.terraform.source_map.clear(),
            _ => {}
        }
    }
}
