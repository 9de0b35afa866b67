//! The declaration of `invalid-fact`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-fact",
    group: Correctness,
    summary: "incomplete or ambiguous `context`, `relation`, or `contribution`",
    languages: [Rootform],
    codes: ["FACT_INVALID"],
    reported_for: File,
}
