//! The declaration of `reserved-owner`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/manifest.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "reserved-owner",
    group: Correctness,
    summary: "dialect using the reserved name `rf`",
    languages: [Rootform],
    codes: ["DIALECT_RESERVED"],
    reported_for: File,
}
