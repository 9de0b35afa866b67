//! The tool and the version that the configuration or a version manager selects for a directory.
//!
//! Such a selection is called a pin. An example is a file `.terraform-version` with the text `1.9.5`.

use crate::config::terraform::{TerraformTool, ToolPin};
use crate::db::{Derived, Files, Listing, SMALL_FILE};
use crate::diagnostic::{Location, RelatedFile};
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::version::Version;
use std::path::Path;
use std::sync::Arc;

/// The file in which version managers look for the version of each tool.
const VERSION_FILES: [(TerraformTool, &str); 2] = [
    (TerraformTool::Terraform, ".terraform-version"),
    (TerraformTool::OpenTofu, ".opentofu-version"),
];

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
        let mut in_files = Vec::new();
        if files.get::<Listing>(directory).has_version_file {
            for (tool, name) in VERSION_FILES {
                if let Some(path) = files.file(directory, name) {
                    in_files.push(read_version_file(tool, &path, files));
                }
            }
        }

        // Without a version file of its own, a directory inherits the pins of its parent.
        if in_files.is_empty()
            && let Some(parent) = files.ancestors(directory).nth(1)
        {
            in_files.clone_from(&files.get::<Self>(parent).version_file_pins);
        }

        Self {
            configured_pin: files.config_in(directory).more.terraform.tool.clone(),
            version_file_pins: in_files,
        }
    }
}

/// Reads a version file. With a text such as `latest`, it only selects the tool.
fn read_version_file(tool: TerraformTool, path: &Path, files: Files<'_>) -> ToolPin {
    let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
    let version = Version::parse(strip_bom(&text).trim());

    // The file can be a link to any other file, so its text is only quoted if it is a version.
    let excerpt = if version.is_some() { &*text } else { "" };
    let file = Arc::new(RelatedFile::new(files.shown(path), excerpt));
    let span = Span::new(0, excerpt.trim_end().len());

    ToolPin { tool, version, location: Location { file: Some(file), span } }
}
