//! Templates of programs that generate whole projects or modules.

use crate::db::{Files, parent};
use crate::diagnostic::omission::SkipCause;
use crate::text::PathText;
use std::path::Path;

/// A program that renders the files in and below the directory of its settings.
struct ProjectGenerator {
    name: &'static str,
    /// The path of its settings, relative to that directory.
    settings: &'static str,
    /// Text that the settings contain, if other programs use the same file name.
    signature: Option<&'static str>,
    /// The opening delimiters of its tags.
    openings: &'static [&'static str],
}

impl ProjectGenerator {
    fn has_settings_in(&self, directory: &Path, files: Files<'_>) -> bool {
        let Some(settings) = files.file(directory, self.settings) else { return false };
        match self.signature {
            Some(signature) => files.may_contain(&settings, signature),
            None => files.text(&settings).is_some(),
        }
    }
}

const GENERATORS: [ProjectGenerator; 5] = [
    ProjectGenerator {
        name: "Boilerplate",
        settings: "boilerplate.yml",
        signature: None,
        openings: &["{{"],
    },
    ProjectGenerator {
        name: "Cookiecutter",
        settings: "cookiecutter.json",
        signature: None,
        openings: &["{{", "{%", "{#"],
    },
    ProjectGenerator {
        name: "Backstage",
        settings: "template.yaml",
        signature: Some("scaffolder.backstage.io"),
        openings: &["${{", "{%"],
    },
    ProjectGenerator {
        name: "Backstage",
        settings: "template.yml",
        signature: Some("scaffolder.backstage.io"),
        openings: &["${{", "{%"],
    },
    ProjectGenerator {
        name: "Terraspace",
        settings: "config/app.rb",
        signature: None,
        openings: &["<%"],
    },
];

/// Recognizes a file with a tag in its path, such as `{{cookiecutter.name}}/main.tf`. A generator can
/// leave out or rename any of these files, so even the files without tags are not a module yet.
pub(super) fn detect_by_path(path: &Path, files: Files<'_>) -> Option<SkipCause> {
    // Fast path: avoids looking for the repository if the path cannot contain a tag.
    if !path.as_os_str().as_encoded_bytes().contains(&b'{') {
        return None;
    }

    let relative = path.strip_prefix(files.repository(parent(path))).ok()?.to_slash_lossy();
    let (_, after_opening) = relative.split_once("{{")?;
    let (tag, _) = after_opening.split_once("}}")?;
    let generator = if tag.contains("cookiecutter") { "Cookiecutter" } else { "a generator" };
    Some(SkipCause::Rendered { program: generator })
}

/// Recognizes a file that contains tags of a generator whose settings are in a directory above it.
pub(super) fn detect_by_settings(path: &Path, text: &str, files: Files<'_>) -> Option<SkipCause> {
    let repository = files.repository(parent(path));

    for generator in &GENERATORS {
        let has_tags = generator.openings.iter().any(|opening| text.contains(opening));
        if !has_tags {
            continue;
        }

        let has_settings = parent(path)
            .ancestors()
            .take_while(|directory| directory.starts_with(&repository))
            .any(|directory| generator.has_settings_in(directory, files));
        if has_settings {
            return Some(SkipCause::Rendered { program: generator.name });
        }
    }
    None
}
