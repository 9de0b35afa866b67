//! The settings that `--config KEY=VALUE` gives on the command line.

use super::decode::DecodedConfig;
use super::{Globs, LintSetting};
use crate::diagnostic::Level;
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
    /// Checks whether a name in `[lints]` is a group.
    is_group: fn(&str) -> bool,
}

impl InlineSetting {
    /// What messages show in place of the path of a configuration.
    pub(crate) const ORIGIN: &str = "--config";

    /// Reads an `argument` of the form `KEY=VALUE`. The decoder reports an invalid key or value later.
    pub(crate) fn parse(argument: &str, is_group: fn(&str) -> bool) -> Option<Self> {
        let (key, value) = argument.split_once('=')?;

        // A shell removes the quotes from `fmt.style="full"` and `terraform.version="1.12"`.
        let is_bare_text = !value.contains(['"', '\'', '[', '{', '\n'])
            && value.trim().parse::<i64>().is_err()
            && value.trim().parse::<bool>().is_err();
        let text =
            if is_bare_text { format!("{key}='{}'", value.trim()) } else { argument.to_owned() };
        Some(Self { key: key.replace([' ', '"', '\''], ""), text: text.into(), is_group })
    }

    /// Returns the table or top-level key that it sets, like `fmt`.
    pub(crate) fn table(&self) -> &str {
        self.key.split('.').next().unwrap_or_default()
    }

    /// Checks whether it's only valid together with `terraform.tool`.
    pub(super) fn needs_tool(&self) -> bool {
        self.key == "terraform.version"
    }

    /// Moves each group that it has added to `lints`, after the first `inherited_count` entries, to the line that has
    /// that group already. At the end, it would cancel the later lines for single lints.
    pub(super) fn move_groups_into_place(
        &self,
        lints: &mut Vec<LintSetting>,
        inherited_count: usize,
    ) {
        for added in lints.split_off(inherited_count) {
            let existing = lints.iter().rposition(|entry| entry.name == added.name);
            let Some(position) = existing.filter(|_| (self.is_group)(&added.name.value)) else {
                lints.push(added);
                continue;
            };

            // The old entry stays for its other options. `warnings = "warn"` wouldn't undo its level.
            let keeps_forbid =
                (lints[position].level, added.level) == (Some(Level::Forbid), Some(Level::Deny));
            if added.level.is_some() && !keeps_forbid {
                lints[position].level = None;
            }
            lints.insert(position + 1, added);
        }
    }

    /// Empties the list that it sets, if any. Unlike a configuration that extends another, it replaces a list.
    pub(super) fn clear_list(&self, config: &mut DecodedConfig) {
        let DecodedConfig { settings, .. } = config;
        match self.key.as_str() {
            "files.include" => settings.include.clear(),
            "files.exclude" => settings.exclude.clear(),
            "link.dialects" => settings.link.dialects.clear(),
            "schema" => settings.schemas.clear(),
            "schema-map" => settings.schema_map.clear(),
            "overrides" => {
                settings.overrides.clear();
                settings.fmt_overrides.clear();
            }
            "terraform.environments" => settings.terraform.environments.clear(),
            "terraform.generated-files" => settings.terraform.generated_files = None,
            "terraform.provider-schemas" => settings.provider_schemas.clear(),
            "terraform.source-map" => settings.terraform.source_map.clear(),
            _ => {}
        }
    }
}
