//! The declaration of `invalid-fact`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-fact",
    group: Correctness,
    summary: "`context`, `relation` or `contribution` without `to`, `via` or exactly one name",
    languages: [Rootform],
    codes: ["FACT_INVALID"],
    reported_for: File,
}
