//! The declaration of `limit-exceeded`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "limit-exceeded",
    group: Correctness,
    summary: "value that exceeds a limit of the Rootform language",
    languages: [Rootform],
    codes: ["INVALID_EXPRESSION", "INVALID_REFERENCE", "POLICY_INVALID"],
    fix: Safe,
    reported_for: File,
}
