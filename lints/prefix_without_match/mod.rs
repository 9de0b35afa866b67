//! The declaration of `prefix-without-match`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "prefix-without-match",
    group: Correctness,
    summary: "`prefix` used without a `match` block",
    languages: [Rootform],
    codes: ["PREFIX_REQUIRES_MATCH"],
    reported_for: File,
}
