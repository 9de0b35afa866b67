//! The blocks that are experiments in Terragrunt 1.2, and stable in 1.3.
//!
//! `rf` accepts any content, and stops comparing what they can change.

use super::unit::TerragruntUnit;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::{Document, Node};
use crate::version::MinorRelease;

/// No earlier release has any of the blocks, or the variables `commands` and `path`.
pub(crate) const FIRST_RELEASE: MinorRelease = MinorRelease::new(1, 2);

/// Sets inputs, like the attribute `inputs`.
pub(crate) const VARIABLES_BLOCK: &str = "variables";
/// Describes the `values` that a stack passes.
pub(crate) const VALUES_BLOCK: &str = "values";
/// Changes the outputs that dependents see.
pub(crate) const OUTPUTS_BLOCK: &str = "outputs";

pub(crate) const EXPERIMENTAL_BLOCKS: [&str; 3] = [VARIABLES_BLOCK, VALUES_BLOCK, OUTPUTS_BLOCK];

/// Returns the first top-level block of this type.
pub(crate) fn find_block<'t>(document: Document<'t>, block_type: &str) -> Option<Node<'t>> {
    document.top_level().find(block_type).filter(|item| item.is_block())
}

/// Checks whether any configuration of a `unit` has a top-level block of this type.
pub(crate) fn has_block(unit: &TerragruntUnit, block_type: &str, files: Files<'_>) -> bool {
    unit.configs.iter().any(|path| {
        let file = files.get::<ParsedFile>(path);
        file.document().is_some_and(|document| find_block(document, block_type).is_some())
    })
}
