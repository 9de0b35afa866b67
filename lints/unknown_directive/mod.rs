//! The declaration of `unknown-directive`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/lint/filter.rs`
//! - `src/lint/suppression/`
//! - `src/project/format/mod.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-directive",
    group: Correctness,
    summary: "invalid or misplaced `rf-lint:` or `rf-fmt:` comment",
    languages: [All],
    fix: Unsafe,
    reported_for: File,
}
