//! The blocks in `terraform` that a module can only have once.

use crate::source::file_types::Role;
use crate::syntax::document::Node;

/// A block in `terraform` that a module can only have once.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum UniqueSetting {
    /// A `backend` or a `cloud` block.
    Backend,
    RequiredProviders,
}

impl UniqueSetting {
    /// Returns the setting that an `item` of a `terraform` block is, if a file with this role cannot repeat it.
    pub(crate) fn of(item: Node<'_>, role: Role) -> Option<Self> {
        match &*item.name() {
            _ if !item.is_block() => None,
            "backend" | "cloud" => Some(Self::Backend),
            "required_providers" if role != Role::Override => Some(Self::RequiredProviders),
            _ => None,
        }
    }

    pub(crate) const fn block_type(self) -> &'static str {
        match self {
            Self::Backend => "backend",
            Self::RequiredProviders => "required_providers",
        }
    }

    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Backend => "`backend` or `cloud`",
            Self::RequiredProviders => "`required_providers`",
        }
    }
}
