//! The declaration of `invalid-definition`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/definition.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-definition",
    group: Correctness,
    summary: "overly long description on a concept, context, or relation",
    languages: [Rootform],
    codes: ["CONCEPT_INVALID", "CONTEXT_INVALID", "RELATION_INVALID"],
    reported_for: File,
}
