//! The declaration of `invalid-policy`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/policy.rs`
//! - `src/languages/rootform/typing/assertion.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-policy",
    group: Correctness,
    summary: "policy with an invalid target, message, or assertion",
    languages: [Rootform],
    codes: ["POLICY_INVALID"],
    fix: Either,
    reported_for: File,
}
