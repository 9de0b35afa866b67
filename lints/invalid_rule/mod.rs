//! The declaration of `invalid-rule`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-rule",
    group: Correctness,
    summary: "rule without exactly one valid `match` block",
    languages: [Rootform],
    codes: ["RULE_INVALID"],
    reported_for: File,
}
