//! The declaration of `nested-root`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/analyzer/check.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "nested-root",
    group: Suspicious,
    summary: "dialect or policy pack nested inside another",
    languages: [Rootform],
    reported_for: Unit,
}
