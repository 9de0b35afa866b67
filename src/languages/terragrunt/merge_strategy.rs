//! How the values of an included file are merged with the values of the unit.
//!
//! ```hcl
//! include "root" {
//!   path           = find_in_parent_folders("root.hcl")
//!   merge_strategy = "deep"
//! }
//! ```

use crate::db::{Files, ParsedFile};
use crate::semantic::types::{Type, infer_constant};
use crate::syntax::document::Node;
use std::path::Path;

/// The `merge_strategy` of an `include` block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MergeStrategy {
    /// The default: a value of the unit replaces the included value.
    Shallow,
    /// Maps are merged key by key, and lists are joined.
    Deep,
    /// Like [`Self::Deep`], but only for maps.
    DeepMapOnly,
    /// The included values do not apply to the unit.
    NoMerge,
    /// A string that is not the name of a strategy.
    Invalid,
    /// Any value that is not a constant string.
    Unknown,
}

impl MergeStrategy {
    pub(super) fn from_value(value: &Type) -> Self {
        match value.as_str() {
            Some("shallow") => Self::Shallow,
            Some("deep") => Self::Deep,
            Some("deep_map_only") => Self::DeepMapOnly,
            Some("no_merge") => Self::NoMerge,
            Some(_) => Self::Invalid,
            None => Self::Unknown,
        }
    }

    /// Checks whether `rf` computes the inputs that this strategy results in.
    pub(super) const fn is_evaluated(self) -> bool {
        matches!(self, Self::Shallow | Self::Deep | Self::NoMerge)
    }

    fn of_include(block: Node<'_>) -> Self {
        match block.attribute("merge_strategy") {
            Some(attribute) => Self::from_value(&infer_constant(attribute).value),
            None => Self::Shallow,
        }
    }
}

/// Returns the strategy of each `include` in a configuration.
pub(super) fn merge_strategies(path: &Path, files: Files<'_>) -> Vec<MergeStrategy> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };
    let items = document.top_level();

    // In JSON, it is not visible whether the block has a label, so it is read in both ways.
    let json_blocks_with_label = items.blocks("include", 1).filter(|block| block.is_json());
    items
        .blocks("include", 0)
        .chain(json_blocks_with_label)
        .map(MergeStrategy::of_include)
        .collect()
}

/// Checks whether the configuration at `path` may have an `include` that is merged deeply.
pub(super) fn may_merge_deeply(path: &Path, files: Files<'_>) -> bool {
    merge_strategies(path, files).iter().any(|strategy| {
        matches!(
            strategy,
            MergeStrategy::Deep | MergeStrategy::DeepMapOnly | MergeStrategy::Unknown
        )
    })
}

/// Checks whether the configuration at `path` may have an `include` that is not merged at all.
pub(super) fn may_skip_merge(path: &Path, files: Files<'_>) -> bool {
    merge_strategies(path, files)
        .iter()
        .any(|strategy| matches!(strategy, MergeStrategy::NoMerge | MergeStrategy::Unknown))
}
