//! The declaration of `invalid-rule`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/matching.rs`
//! - `src/languages/rootform/model/rule.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-rule",
    group: Correctness,
    summary: "rule with a missing, repeated, or invalid `match` block",
    languages: [Rootform],
    codes: ["RULE_INVALID"],
    reported_for: File,
}
