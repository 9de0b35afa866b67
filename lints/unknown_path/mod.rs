//! The declaration of `unknown-path`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-path",
    group: Suspicious,
    summary: "path in a rule that the schema of the provider does not have",
    languages: [Rootform],
    codes: ["EMISSION_PATH_UNDEFINED"],
    fix: Unsafe,
    reported_for: Unit,
}
