//! The declaration of `duplicate-object-key`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/syntax/duplicates.rs`
//! - `src/syntax/json/duplicates.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-object-key",
    group: Suspicious,
    summary: "duplicate key in an object",
    languages: [All],
    reported_for: File,
    traits: [RefinedByLanguages],
}
