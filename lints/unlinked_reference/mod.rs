//! The declaration of `unlinked-reference`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/link.rs`
//! - `src/languages/rootform/root/unknown_dialects.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unlinked-reference",
    group: Correctness,
    summary: "policy reference not found in the linked dialect",
    languages: [Rootform],
    codes: [
        "POLICY_OWNER_UNKNOWN",
        "POLICY_CONCEPT_UNKNOWN",
        "POLICY_CONTEXT_UNKNOWN",
        "POLICY_RELATION_UNKNOWN",
        "POLICY_RULE_UNKNOWN",
    ],
    fix: Unsafe,
    reported_for: Unit,
}
