//! The declaration of `unqualified-reference`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/analyzer/findings.rs`
//! - `src/languages/rootform/typing/reference_mistakes.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unqualified-reference",
    group: Correctness,
    summary: "policy reference missing its dialect prefix",
    languages: [Rootform],
    codes: ["POLICY_REFERENCE_UNQUALIFIED"],
    fix: Unsafe,
    reported_for: File,
}
