//! The declaration of `sensitive-path`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/evidence/usage_check.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "sensitive-path",
    group: Suspicious,
    summary: "sensitive attribute used in `where` or `identity`",
    languages: [Rootform],
    reported_for: Unit,
}
