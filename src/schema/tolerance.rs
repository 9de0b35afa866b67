//! The mistakes that a tool doesn't reject right away, which are therefore only warnings.
//!
//! A built-in schema lists them in a `body`, or at its top level for all of its bodies. Users' schemas can't.
//!
//! ```hcl
//! tolerates = ["invalid_values", "duplicate_labels"]
//! ```

use crate::diagnostic::Severity;

bitflags::bitflags! {
    #[derive(Clone, Copy, Default, Debug)]
    pub(crate) struct Tolerances: u8 {
        /// Attributes and blocks that aren't declared as such.
        const UNKNOWN_ITEMS = 1;
        const MISSING_ATTRIBUTES = 1 << 1;
        const DUPLICATE_LABELS = 1 << 2;
        /// Values that break `enum`, `min`, or `max`.
        const INVALID_VALUES = 1 << 3;
        /// `""` for an `enum`. It selects the default, so it isn't reported at all.
        const EMPTY_STRINGS = 1 << 4;
    }
}

impl Tolerances {
    pub(super) fn severity_of(self, mistake: Self) -> Severity {
        Severity::likely_mistake_if(self.intersects(mistake))
    }
}
