//! Reads the settings of a configuration that several checks depend on.

use super::merge_strategy::MergedFile;
use super::unit::unit_configured_by;
use crate::db::{Derived, Files, ParsedFile, VersionFiles, parent};
use crate::languages::terragrunt::TerragruntUnit;
use crate::semantic::types::constant_bool;
use crate::syntax::document::Node;
use crate::version::VersionConstraint;
use std::path::Path;

/// Checks whether a block has a `bool` setting that may be true.
pub(crate) fn may_be_true(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Returns the releases of Terragrunt that may run the unit with these `merged` files in `directory`. Both its
/// `terragrunt_version_constraint` and a file like `.terragrunt-version` limit them.
pub(crate) fn allowed_releases(
    directory: &Path,
    merged: &[MergedFile],
    files: Files<'_>,
) -> VersionConstraint {
    let text = literal_setting(merged, "terragrunt_version_constraint", files);
    let mut allowed =
        text.and_then(|text| VersionConstraint::parse(&text).ok()).unwrap_or_default();

    if let Some(pinned) = &files.get::<PinnedRelease>(directory).0 {
        allowed.clauses.extend(pinned.clauses.iter().cloned());
    }
    allowed
}

/// Returns the [`allowed_releases`] for the configuration at `path`.
pub(crate) fn allowed_releases_at(path: &Path, files: Files<'_>) -> VersionConstraint {
    match unit_configured_by(path, files) {
        Some(unit) => unit.allowed_releases(files),
        None => allowed_releases(parent(path), &[MergedFile::unit_file(path.to_owned())], files),
    }
}

impl TerragruntUnit {
    pub(crate) fn allowed_releases(&self, files: Files<'_>) -> VersionConstraint {
        allowed_releases(&self.directory, &self.merged, files)
    }
}

/// Returns the text of a top-level attribute in the first of the `merged` files of a unit that has it.
pub(crate) fn literal_setting(
    merged: &[MergedFile],
    name: &str,
    files: Files<'_>,
) -> Option<String> {
    merged.iter().find_map(|config| {
        let file = files.get::<ParsedFile>(&config.path);
        Some(file.document()?.top_level().attribute(name)?.literal()?.text.into_owned())
    })
}

/// The releases of Terragrunt that a version manager may select for a directory.
#[derive(PartialEq, Eq)]
struct PinnedRelease(Option<VersionConstraint>);

impl Derived for PinnedRelease {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if let Some(version_files) = VersionFiles::of(directory, files)
            && let Some(request) = version_files.request("terragrunt")
        {
            return Self(request.allowed_releases());
        }
        Self(files.ancestors(directory).nth(1).and_then(|above| files.get::<Self>(above).0.clone()))
    }
}
