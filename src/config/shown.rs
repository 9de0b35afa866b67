//! The settings of `[fmt]` and `[terraform]` that apply to a file, as `--show-settings` prints them.

use super::attribute_order::AttributeOrder;
use super::decode::settings::{self, Setting};
use super::style::{BlankLines, FmtStyle};
use crate::config::Config;
use crate::diagnostic::program::TerraformTool;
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
    pub(crate) fn shown(&self) -> Vec<ShownSetting> {
        show_all(settings::FMT, self)
    }
}

impl AttributeOrder {
    pub(super) fn shown(&self) -> String {
        list(self.iter().map(|(block_type, names)| {
            let names: Vec<&str> = names.names(0..names.len()).collect();
            format!("{block_type} = [{}]", names.join(", "))
        }))
    }
}

impl BlankLines {
    pub(super) const fn shown(self) -> &'static str {
        match self {
            Self::Nowhere => "false",
            Self::InSortedBlocks => "in sorted blocks",
            Self::Everywhere => "true",
        }
    }
}

impl Config {
    pub(crate) fn shown_terraform_settings(&self) -> Vec<ShownSetting> {
        show_all(settings::TERRAFORM, self)
    }

    /// Returns a path relative to the configuration.
    pub(super) fn shown_path(&self, path: &Path) -> String {
        relative_path(&self.directory, path).with_slashes()
    }

    pub(super) fn shown_tool(&self) -> Option<&'static str> {
        Some(match self.settings.terraform.tool.as_ref()?.tool {
            TerraformTool::Terraform => "terraform",
            TerraformTool::OpenTofu => "opentofu",
        })
    }
}

fn show_all<T, R>(settings: &[Setting<T, R>], resolved: &R) -> Vec<ShownSetting> {
    let mut shown: Vec<_> = settings
        .iter()
        .filter_map(|setting| {
            Some(ShownSetting { key: setting.key, value: setting.show?(resolved) })
        })
        .collect();
    shown.sort_by_key(|setting| setting.key);
    shown
}

/// Formats a value that `rf` infers from the repository unless it's configured.
pub(super) fn or_guessed(value: Option<impl Display>) -> String {
    value.map_or_else(|| "(guessed)".to_owned(), |value| value.to_string())
}

pub(super) fn list(items: impl Iterator<Item = impl Display>) -> String {
    let items: Vec<String> = items.map(|item| item.to_string()).collect();
    if items.is_empty() { "(none)".to_owned() } else { items.join(", ") }
}
