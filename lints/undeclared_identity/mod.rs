//! The declaration of `undeclared-identity`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/identities.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "undeclared-identity",
    group: Correctness,
    summary: "`by` attribute missing from the target's identity",
    languages: [Rootform],
    codes: ["MATCH_IDENTITY_UNDECLARED"],
    fix: Unsafe,
    reported_for: Unit,
}
