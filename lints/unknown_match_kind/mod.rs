//! The declaration of `unknown-match-kind`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/matching.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-match-kind",
    group: Correctness,
    summary: "unknown `kind` in a `match` block",
    languages: [Rootform],
    codes: ["MATCH_KIND_UNKNOWN"],
    fix: Unsafe,
    reported_for: File,
}
