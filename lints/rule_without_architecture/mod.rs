//! The declaration of `rule-without-architecture`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/rule.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "rule-without-architecture",
    group: Correctness,
    summary: "rule that matches resources without describing them",
    languages: [Rootform],
    codes: ["RULE_NO_ARCHITECTURE"],
    reported_for: File,
}
