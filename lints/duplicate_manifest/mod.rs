//! The declaration of `duplicate-manifest`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/manifests.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-manifest",
    group: Correctness,
    summary: "multiple `dialect` or `policy_pack` blocks in one source root",
    languages: [Rootform],
    codes: ["DIALECT_DUPLICATE", "PACK_DUPLICATE"],
    reported_for: Unit,
}
