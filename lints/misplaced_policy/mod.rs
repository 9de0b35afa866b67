//! The declaration of `misplaced-policy`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/manifests.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "misplaced-policy",
    group: Correctness,
    summary: "policy defined in a dialect instead of a policy pack",
    languages: [Rootform],
    codes: ["POLICY_NOT_ALLOWED"],
    reported_for: Unit,
}
