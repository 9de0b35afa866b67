//! The declaration of `unmatched-identity`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/root/identities.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unmatched-identity",
    group: Suspicious,
    summary: "link to a built-in concept using non-identity attributes",
    languages: [Rootform],
    fix: Unsafe,
    reported_for: Unit,
}
