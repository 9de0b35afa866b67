//! The declaration of `contradictory-schema`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/schema/load/contradictions.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "contradictory-schema",
    group: Suspicious,
    summary: "schema with conflicting rules or an invalid default",
    languages: [WithSchema],
    reported_for: File,
}
