//! The declaration of `unknown-path`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/evidence/path_check.rs`
//! - `src/languages/rootform/evidence/type_check.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-path",
    group: Suspicious,
    summary: "attribute path not found in the provider schema",
    languages: [Rootform],
    codes: ["EMISSION_PATH_UNDEFINED"],
    fix: Unsafe,
    reported_for: Unit,
}
