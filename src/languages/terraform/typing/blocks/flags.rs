//! Boolean arguments such as `sensitive = true`, which are read without evaluating the module.

use crate::languages::terraform::typing::analysis::evaluator::item_named;
use crate::semantic::types::constant_bool;
use crate::syntax::document::Node;

/// The state of a boolean argument in a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FlagValue {
    Unset,
    True,
    False,
    /// The value is not a constant boolean.
    Unknown,
}

impl FlagValue {
    /// Reads the argument `name` among the items of a block.
    pub(crate) fn read(items: &[Node<'_>], name: &str) -> Self {
        let Some(attribute) = item_named(items, name) else { return Self::Unset };

        match constant_bool(attribute) {
            Some(true) => Self::True,
            Some(false) => Self::False,
            None => Self::Unknown,
        }
    }

    pub(super) const fn is_true(self) -> bool {
        matches!(self, Self::True)
    }

    /// Checks whether an argument whose default is `false` may be `true`.
    pub(super) const fn may_be_true(self) -> bool {
        matches!(self, Self::True | Self::Unknown)
    }
}
