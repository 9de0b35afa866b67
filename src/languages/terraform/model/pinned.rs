//! The tool and the version that the configuration or a version manager selects for a directory.
//!
//! Such a selection is called a pin. An example is a file `.terraform-version` with the text `1.9.5`.

use crate::config::terraform::ToolPin;
use crate::db::{Derived, Files, VersionFiles, VersionRequest};
use crate::diagnostic::program::TerraformTool;
use crate::version::Version;
use std::path::Path;

/// The name by which version managers know each tool.
const TOOL_NAMES: [(TerraformTool, &str); 2] =
    [(TerraformTool::Terraform, "terraform"), (TerraformTool::OpenTofu, "opentofu")];

/// Returns the version of Terraform that is selected for `directory`.
pub(crate) fn pinned_version(directory: &Path, files: Files<'_>) -> Option<Version> {
    files.get::<ToolPins>(directory).for_tool(TerraformTool::Terraform)?.version.clone()
}

/// The pins that apply to a directory.
pub(crate) struct ToolPins {
    /// The pin in `rf-lint.toml`.
    pub(crate) configured_pin: Option<ToolPin>,
    /// The pins of the nearest directory with a version file. That directory can have a file for each tool.
    pub(crate) version_file_pins: Vec<ToolPin>,
}

impl ToolPins {
    /// Returns the pin that decides the version of a tool.
    pub(crate) fn for_tool(&self, tool: TerraformTool) -> Option<&ToolPin> {
        if let Some(pin) = &self.configured_pin {
            // The configuration selects the other tool, so the version files of this tool do not apply.
            if pin.tool != tool {
                return None;
            }
            if pin.version.is_some() {
                return Some(pin);
            }
        }
        self.version_file_pins.iter().find(|pin| pin.tool == tool)
    }
}

impl Derived for ToolPins {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        // Without a version file of its own, a directory inherits the pins of its parent.
        let inherited = || {
            let parent = files.ancestors(directory).nth(1)?;
            Some(files.get::<Self>(parent).version_file_pins.clone())
        };
        let in_files = VersionFiles::of(directory, files).and_then(read_pins).or_else(inherited);

        Self {
            configured_pin: files.config_in(directory).settings.terraform.tool.clone(),
            version_file_pins: in_files.unwrap_or_default(),
        }
    }
}

/// Returns the pins in the version files of a directory, or `None` if they name neither tool.
fn read_pins(version_files: VersionFiles<'_>) -> Option<Vec<ToolPin>> {
    let read_with = |read: &dyn Fn(&str) -> Option<VersionRequest>| {
        let pins = TOOL_NAMES.into_iter().filter_map(|(tool, name)| {
            let VersionRequest { version, location, .. } = read(name)?;
            Some(ToolPin { tool, version, location })
        });
        Some(pins.collect::<Vec<_>>()).filter(|pins| !pins.is_empty())
    };

    // A file for one tool selects that tool, even with a text such as `latest`.
    if let Some(pins) = read_with(&|tool| version_files.in_own_file(tool)) {
        return Some(pins);
    }

    // A shared file only lists what is installed. With both tools, it is open which of them runs.
    let pins = read_with(&|tool| version_files.in_shared_file(tool))?;
    let is_certain = matches!(&pins[..], [pin] if pin.version.is_some());
    Some(if is_certain { pins } else { Vec::new() })
}
