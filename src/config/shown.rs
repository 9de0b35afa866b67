//! The settings of `[fmt]` and `[terraform]` that apply to a file, as `--show-settings` prints them.

use super::LoadedConfig;
use super::style::{BlankLines, FmtStyle};
use super::terraform::{SourceMapping, TerraformTool};
use crate::source::path::relative_path;
use crate::text::PathText;
use std::fmt::Display;
use std::path::Path;

/// A key of `rf-lint.toml`, and its value in words.
pub(crate) struct ShownSetting {
    pub(crate) key: &'static str,
    pub(crate) value: String,
}

impl FmtStyle {
    pub(crate) fn shown(self) -> Vec<ShownSetting> {
        let blank_lines = match self.blank_lines {
            BlankLines::Nowhere => "false",
            BlankLines::InSortedBlocks => "in sorted blocks",
            BlankLines::Everywhere => "true",
        };

        vec![
            setting("blank-lines", blank_lines),
            setting("canonical-json", self.canonical_json),
            setting("line-width", self.line_width),
            setting("literals", self.literals),
            setting("order", self.order),
            setting("sort-attributes", list(self.sort_attributes.names())),
            setting("sort-blocks", list(self.sort_blocks.names())),
            setting("style", if self.is_full { "full" } else { "standard" }),
            setting("terraform-order", self.terraform_order),
        ]
    }
}

impl LoadedConfig {
    /// Returns the settings of `[terraform]`. Their paths start at the configuration.
    pub(crate) fn shown_terraform_settings(&self) -> Vec<ShownSetting> {
        let settings = &self.more.terraform;
        let show_path = |path: &Path| relative_path(&self.directory, path).with_slashes();

        // The values of `variables` can be secret, so only the names of the environments are shown.
        let names = settings.environments.iter().flat_map(|table| &table.names);
        let environments = if settings.environments.is_empty() {
            GUESSED.to_owned()
        } else {
            list(names.map(|name| &name.value))
        };

        let generated_files = match &settings.generated_files {
            Some(globs) => list(globs.iter().map(|glob| &glob.pattern)),
            None => GUESSED.to_owned(),
        };
        let source_map = settings.source_map.iter().map(|SourceMapping { source, directory }| {
            format!("{source} = {}", show_path(directory))
        });

        let pin = settings.tool.as_ref();
        let tool = pin.map(|pin| match pin.tool {
            TerraformTool::Terraform => "terraform",
            TerraformTool::OpenTofu => "opentofu",
        });
        let version = pin.and_then(|pin| pin.version.as_ref()).map(ToString::to_string);

        vec![
            setting("builtin-providers", self.more.builtin_providers),
            setting("environments", environments),
            setting("generated-files", generated_files),
            setting(
                "provider-schemas",
                list(self.more.provider_schemas.iter().map(|path| show_path(path))),
            ),
            setting("source-map", list(source_map)),
            setting("tool", tool.unwrap_or(GUESSED)),
            setting("version", version.as_deref().unwrap_or(GUESSED)),
        ]
    }
}

/// The value of a setting that `rf` takes from the repository, since the configuration does not have it.
const GUESSED: &str = "(guessed)";

fn setting(key: &'static str, value: impl Display) -> ShownSetting {
    ShownSetting { key, value: value.to_string() }
}

fn list(items: impl Iterator<Item = impl Display>) -> String {
    let items: Vec<String> = items.map(|item| item.to_string()).collect();
    if items.is_empty() { "(none)".to_owned() } else { items.join(", ") }
}
