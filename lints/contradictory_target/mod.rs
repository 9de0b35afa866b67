//! The declaration of `contradictory-target`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/targets.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "contradictory-target",
    group: Correctness,
    summary: "policy target with mutually exclusive filters",
    languages: [Rootform],
    codes: ["POLICY_TARGET_CONTRADICTORY"],
    reported_for: Unit,
}
