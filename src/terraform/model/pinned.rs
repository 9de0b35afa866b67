//! The tool and the version that the configuration or a version manager selects for a directory.

use crate::config::terraform::{Pin, Tool};
use crate::db::{Derived, Files, Listing, SMALL_FILE};
use crate::diagnostic::{Location, RelatedFile};
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::version::Version;
use std::path::Path;
use std::sync::Arc;

const VERSION_FILES: [(Tool, &str); 2] =
    [(Tool::Terraform, ".terraform-version"), (Tool::OpenTofu, ".opentofu-version")];

/// Returns the version of Terraform that is selected for `directory`.
pub(crate) fn pinned_version(directory: &Path, files: Files<'_>) -> Option<Version> {
    files.get::<Pins>(directory).of(Tool::Terraform)?.version.clone()
}

pub(crate) struct Pins {
    pub(crate) configured: Option<Pin>,
    /// Those of the nearest directory with a version file. It can have one for each tool.
    pub(crate) in_files: Vec<Pin>,
}

impl Pins {
    /// Returns the pin that decides the version of a tool.
    pub(crate) fn of(&self, tool: Tool) -> Option<&Pin> {
        match &self.configured {
            Some(pin) if pin.tool != tool => None,
            Some(pin) if pin.version.is_some() => Some(pin),
            _ => self.in_files.iter().find(|pin| pin.tool == tool),
        }
    }
}

impl Derived for Pins {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut in_files = Vec::new();
        if files.get::<Listing>(directory).has_version_file {
            in_files.extend(VERSION_FILES.iter().filter_map(|(tool, name)| {
                Some(read(*tool, &files.file(directory, name)?, files))
            }));
        }
        if in_files.is_empty()
            && let Some(parent) = files.ancestors(directory).nth(1)
        {
            in_files.clone_from(&files.get::<Self>(parent).in_files);
        }

        Self { configured: files.config_in(directory).more.terraform.tool.clone(), in_files }
    }
}

/// Reads a version file. With a text such as `latest`, it only selects the tool.
fn read(tool: Tool, path: &Path, files: Files<'_>) -> Pin {
    let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
    let version = Version::parse(strip_bom(&text).trim());

    // The file can be a link to any other, so only a version is quoted.
    let shown = if version.is_some() { &*text } else { "" };
    let file = Arc::new(RelatedFile::new(files.shown(path), shown));
    Pin {
        tool,
        version,
        location: Location { file: Some(file), span: Span::new(0, shown.trim_end().len()) },
    }
}
