//! Reads the settings of a configuration that several checks depend on.

use super::unit::unit_configured_by;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::Node;
use crate::types::constant_bool;
use crate::version::VersionConstraint;
use std::path::Path;

/// Checks whether a block has a `bool` setting that may be true.
pub(super) fn may_be_true(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Returns the `terragrunt_version_constraint` that applies to the configuration at `path`.
pub(super) fn required_version(path: &Path, files: Files<'_>) -> VersionConstraint {
    let configs = match unit_configured_by(path, files) {
        Some(unit) => unit.configs.clone(),
        None => vec![path.to_owned()],
    };

    // The unit file comes first, and its constraint overrides the constraints of the included files.
    configs.iter().find_map(|config| version_constraint(&files.get(config))).unwrap_or_default()
}

fn version_constraint(file: &ParsedFile) -> Option<VersionConstraint> {
    let attribute = file.document()?.top_level().attribute("terragrunt_version_constraint")?;
    VersionConstraint::parse(&attribute.literal()?.text).ok()
}
