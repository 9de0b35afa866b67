//! How the values of an included file are merged with the values of the unit.
//!
//! ```hcl
//! include "root" {
//!   path           = find_in_parent_folders("root.hcl")
//!   merge_strategy = "deep"
//! }
//! ```
//!
//! The unit overrides its includes, and a later include overrides an earlier one. Each include has its own strategy.
//! See `include` in <https://terragrunt.gruntwork.io/docs/reference/config-blocks-and-attributes/>.
//!
//! | Item | `shallow` | `deep` |
//! | --- | --- | --- |
//! | settings, `remote_state` | replaced | replaced |
//! | hooks, `extra_arguments` | replaced by label | replaced by label |
//! | `inputs` | replaced by key | maps merged, lists joined |
//! | `generate`, same label | error | replaced |
//! | `dependencies` | paths joined | paths joined |
//! | `dependency`, same label | replaced | settings inherited, mocks merged |

use crate::semantic::types::{Type, infer_constant};
use crate::span::Span;
use crate::syntax::document::Node;
use std::path::PathBuf;

/// A configuration whose blocks and attributes apply to a unit.
#[derive(PartialEq, Eq)]
pub(crate) struct MergedFile {
    pub(crate) path: PathBuf,
    /// How it is merged into the files that take precedence. The unit file counts as [`MergeStrategy::Shallow`].
    pub(crate) strategy: MergeStrategy,
    /// The header of its `include` block. The unit file has none.
    pub(crate) include: Option<Span>,
    /// Whether the block may have `expose = true`.
    pub(super) may_be_exposed: bool,
}

impl MergedFile {
    pub(super) const fn unit_file(path: PathBuf) -> Self {
        Self { path, strategy: MergeStrategy::Shallow, include: None, may_be_exposed: false }
    }
}

/// The `merge_strategy` of an `include` block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MergeStrategy {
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

    pub(super) const fn may_be_deep(self) -> bool {
        matches!(self, Self::Deep | Self::DeepMapOnly | Self::Unknown)
    }

    pub(super) fn of_include(block: Node<'_>) -> Self {
        match block.attribute("merge_strategy") {
            Some(attribute) => Self::from_value(&infer_constant(attribute).value),
            // JSON does not show whether the block has a label, so the attribute may be one level further down.
            None if block.is_json() => Self::Unknown,
            None => Self::Shallow,
        }
    }
}
