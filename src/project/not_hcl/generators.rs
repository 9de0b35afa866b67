//! Templates of programs that generate whole projects or modules.

use super::Cause;
use crate::db::{Files, parent};
use std::path::Path;

/// A program that renders the files in and below the directory of its settings.
struct Generator {
    name: &'static str,
    /// The path of its settings, relative to that directory.
    settings: &'static str,
    /// Text that the settings contain, if other programs use their name too.
    signature: &'static str,
    /// The starts of its tags.
    openings: &'static [&'static str],
}

const GENERATORS: [Generator; 5] = [
    Generator {
        name: "Boilerplate",
        settings: "boilerplate.yml",
        signature: "",
        openings: &["{{"],
    },
    Generator {
        name: "Cookiecutter",
        settings: "cookiecutter.json",
        signature: "",
        openings: &["{{", "{%", "{#"],
    },
    Generator {
        name: "Backstage",
        settings: "template.yaml",
        signature: "scaffolder.backstage.io",
        openings: &["${{", "{%"],
    },
    Generator {
        name: "Backstage",
        settings: "template.yml",
        signature: "scaffolder.backstage.io",
        openings: &["${{", "{%"],
    },
    Generator { name: "Terraspace", settings: "config/app.rb", signature: "", openings: &["<%"] },
];

/// Recognizes a file with a tag in its path, such as `{{cookiecutter.name}}/main.tf`. A generator can
/// leave out or rename any of these files, so even those without tags are not a module yet.
pub(super) fn by_path(path: &Path, files: Files<'_>) -> Option<Cause> {
    if !path.as_os_str().as_encoded_bytes().contains(&b'{') {
        return None;
    }
    let below = path.strip_prefix(files.repository(parent(path))).ok()?.to_string_lossy();
    let (_, after_opening) = below.split_once("{{")?;
    let (tag, _) = after_opening.split_once("}}")?;
    Some(Cause::RenderedBy(if tag.contains("cookiecutter") {
        "Cookiecutter"
    } else {
        "a generator"
    }))
}

/// Recognizes a file with tags below the settings of a generator.
pub(super) fn by_marker(path: &Path, text: &str, files: Files<'_>) -> Option<Cause> {
    let root = files.repository(parent(path));
    let renders = |generator: &&Generator| {
        let has_settings = |directory: &Path| {
            let settings = files.file(directory, generator.settings);
            settings.is_some_and(|settings| files.may_contain(&settings, generator.signature))
        };
        let mut above = parent(path).ancestors().take_while(|above| above.starts_with(&root));
        generator.openings.iter().any(|opening| text.contains(opening)) && above.any(has_settings)
    };
    GENERATORS.iter().find(renders).map(|generator| Cause::RenderedBy(generator.name))
}
