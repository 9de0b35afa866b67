//! The declaration of `missing-manifest`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/analyzer/check.rs`
//! - `src/languages/rootform/root/manifests.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-manifest",
    group: Correctness,
    summary: "source directory with no `dialect` or `policy_pack` block",
    languages: [Rootform],
    codes: ["DIALECT_MISSING", "PACK_MISSING"],
    reported_for: Unit,
}
