//! The declaration of `unknown-match-kind`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-match-kind",
    group: Correctness,
    summary: "unknown `kind` in a `match` block",
    languages: [Rootform],
    codes: ["MATCH_KIND_UNKNOWN"],
    fix: Unsafe,
    reported_for: File,
}
