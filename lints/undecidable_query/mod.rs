//! The declaration of `undecidable-query`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/undecidable_queries.rs`
//! - `src/languages/rootform/root/unreachable_counts.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "undecidable-query",
    group: Suspicious,
    summary: "policy query that is always unknown for some rules",
    languages: [Rootform],
    reported_for: Unit,
}
