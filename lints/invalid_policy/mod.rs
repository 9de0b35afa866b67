//! The declaration of `invalid-policy`. The engine reports it with the functions in `messages.rs`.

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
