//! The declaration of `invalid-fact`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/emission.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-fact",
    group: Correctness,
    summary: "incomplete or ambiguous `context`, `relation`, or `contribution`",
    languages: [Rootform],
    codes: ["FACT_INVALID"],
    reported_for: File,
}
