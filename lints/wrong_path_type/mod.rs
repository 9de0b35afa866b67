//! The declaration of `wrong-path-type`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/evidence/path_check.rs`
//! - `src/languages/rootform/evidence/usage_check.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "wrong-path-type",
    group: Suspicious,
    summary: "attribute path leading to a value of an unsupported type",
    languages: [Rootform],
    codes: ["VIA_VALUE_SHAPE"],
    fix: Unsafe,
    reported_for: Unit,
}
