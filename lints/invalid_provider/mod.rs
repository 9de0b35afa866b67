//! The declaration of `invalid-provider`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/providers.rs`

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
