//! The declaration of `missing-null-policy`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/null_policies.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-null-policy",
    group: Correctness,
    summary: "`context`, `relation`, or `contribution` missing `on_null` or `on_empty`",
    languages: [Rootform],
    codes: ["EMISSION_ON_NULL_REQUIRED", "EMISSION_ON_EMPTY_REQUIRED"],
    fix: Unsafe,
    reported_for: File,
}
