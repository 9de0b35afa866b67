//! The declaration of `missing-provider`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/manifests.rs`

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
