//! Modules that `terraform init` has downloaded to `.terraform/modules`.

use crate::db::{Derived, Files};
use crate::version::{Constraint, Version};
use serde::Deserialize;
use std::path::{Path, PathBuf};

/// Content of `modules.json`.
#[derive(Default, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Manifest {
    modules: Vec<Installed>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Installed {
    key: String,
    source: String,
    #[serde(default)]
    version: String,
    dir: PathBuf,
}

impl Derived for Manifest {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let path = files.file(directory, ".terraform/modules/modules.json");
        path.and_then(|path| serde_json::from_str(&files.text(&path)?).ok()).unwrap_or_default()
    }
}

/// Returns the directory of the module that was installed for the call `name` in `directory`, if it
/// still has the source of the call and meets its version constraints.
pub(super) fn find(
    directory: &Path,
    name: &str,
    source: &str,
    constraints: &str,
    files: Files<'_>,
) -> Option<PathBuf> {
    let manifest = files.get::<Manifest>(directory);
    let module = manifest.modules.iter().find(|module| module.key == name)?;
    let mut constraints = constraints.split_terminator(',');
    let is_current = shortened(&module.source) == shortened(source)
        && constraints.all(|constraint| allows(constraint.trim(), &module.version) == Some(true));
    files.directory(directory, &module.dir).filter(|_| is_current)
}

/// Returns a source without the parts that Terraform adds to its short forms.
fn shortened(source: &str) -> String {
    let prefixes =
        ["registry.terraform.io/", "registry.opentofu.org/", "git::", "https://", "ssh://"];
    let source = prefixes.iter().fold(source, |rest, it| rest.strip_prefix(it).unwrap_or(rest));
    source.replace(".git", "").replace(':', "/")
}

fn allows(constraint: &str, version: &str) -> Option<bool> {
    Some(Constraint::parse(constraint).ok()?.allows(&Version::parse(version)?))
}
