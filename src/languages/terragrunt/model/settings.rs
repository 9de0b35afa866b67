//! Reads the settings of a configuration that several checks depend on.

use super::merge_strategy::MergedFile;
use super::unit::unit_configured_by;
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terraform::model::VersionFiles;
use crate::languages::terragrunt::TerragruntUnit;
use crate::semantic::types::constant_bool;
use crate::syntax::document::Node;
use crate::version::{MinorRelease, VersionConstraint};
use std::path::Path;

/// Checks whether a block has a `bool` setting that may be true.
pub(crate) fn may_be_true(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Returns the `terragrunt_version_constraint` that applies to the configuration at `path`.
pub(crate) fn required_version(path: &Path, files: Files<'_>) -> VersionConstraint {
    match unit_configured_by(path, files) {
        Some(unit) => version_constraint(&unit.merged, files),
        None => version_constraint(&[MergedFile::unit_file(path.to_owned())], files),
    }
}

fn version_constraint(merged: &[MergedFile], files: Files<'_>) -> VersionConstraint {
    let text = literal_setting(merged, "terragrunt_version_constraint", files);
    text.and_then(|text| VersionConstraint::parse(&text).ok()).unwrap_or_default()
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

/// Checks whether the unit with these `merged` files certainly runs with a `release` of Terragrunt, or a later one.
pub(crate) fn is_at_least(
    release: MinorRelease,
    directory: &Path,
    merged: &[MergedFile],
    files: Files<'_>,
) -> bool {
    version_constraint(merged, files).is_at_least(release)
        || files.get::<PinnedRelease>(directory).0.is_some_and(|pinned| pinned >= release)
}

/// Checks whether a unit certainly runs with an earlier release of Terragrunt than `release`.
pub(crate) fn is_before(release: MinorRelease, unit: &TerragruntUnit, files: Files<'_>) -> bool {
    version_constraint(&unit.merged, files).is_before(release)
        || files.get::<PinnedRelease>(&unit.directory).0.is_some_and(|pinned| pinned < release)
}

/// The release of Terragrunt that a version manager selects for a directory.
#[derive(PartialEq, Eq)]
struct PinnedRelease(Option<MinorRelease>);

impl Derived for PinnedRelease {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if let Some(version_files) = VersionFiles::of(directory, files)
            && let Some(request) = version_files
                .in_own_file("terragrunt")
                .or_else(|| version_files.in_shared_file("terragrunt"))
        {
            return Self(request.version.as_ref().map(MinorRelease::of));
        }
        Self(files.ancestors(directory).nth(1).and_then(|above| files.get::<Self>(above).0))
    }
}
