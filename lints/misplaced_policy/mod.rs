//! The declaration of `misplaced-policy`. The engine reports it with the functions in `messages.rs`.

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
