//! The declaration of `invalid-provider`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-provider",
    group: Correctness,
    summary: "invalid provider address or version constraint",
    languages: [Rootform],
    codes: ["PROVIDER_INVALID"],
    fix: Unsafe,
    reported_for: File,
}
