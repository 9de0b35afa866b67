//! The declaration of `undecidable-query`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "undecidable-query",
    group: Suspicious,
    summary: "policy query that is always unknown for some rules",
    languages: [Rootform],
    reported_for: Unit,
}
