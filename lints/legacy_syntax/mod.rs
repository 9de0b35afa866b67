//! The declaration of `legacy-syntax`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "legacy-syntax",
    group: Correctness,
    summary: "Rootform syntax that predates version 0.1.0",
    languages: [Rootform],
    codes: ["UNKNOWN_BLOCK", "UNKNOWN_ATTRIBUTE", "INVALID_REFERENCE", "POLICY_OWNER_UNKNOWN"],
    fix: Either,
    reported_for: File,
}
