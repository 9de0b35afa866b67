//! The declaration of `missing-provider`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-provider",
    group: Correctness,
    summary: "dialect with rules but no provider",
    languages: [Rootform],
    codes: ["PROVIDER_REQUIRED"],
    reported_for: Unit,
}
