//! The declaration of `invalid-rule`. The engine reports it with the functions in `messages.rs`.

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
