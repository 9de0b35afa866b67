//! The declaration of `invalid-composition`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-composition",
    group: Correctness,
    summary: "composition with missing or invalid members",
    languages: [Rootform],
    codes: ["COMPOSITION_INVALID"],
    fix: Unsafe,
    reported_for: File,
}
