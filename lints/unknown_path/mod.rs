//! The declaration of `unknown-path`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-path",
    group: Suspicious,
    summary: "attribute path not found in the provider schema",
    languages: [Rootform],
    codes: ["EMISSION_PATH_UNDEFINED"],
    fix: Unsafe,
    reported_for: Unit,
}
