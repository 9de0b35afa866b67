//! The declaration of `unused-allow`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/lint/suppression/unused.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unused-allow",
    group: Style,
    summary: "`allow` comment that suppresses nothing",
    languages: [All],
    fix: Either,
    reported_for: File,
    traits: [ReportsUnusedCode],
}
