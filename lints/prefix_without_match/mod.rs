//! The declaration of `prefix-without-match`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/emission.rs`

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
