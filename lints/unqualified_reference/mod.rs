//! The declaration of `unqualified-reference`. The engine reports it with the functions in `messages.rs`.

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
