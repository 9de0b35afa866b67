//! The declaration of `invalid-composition`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/composition.rs`
//! - `src/languages/rootform/model/member_order.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-composition",
    group: Correctness,
    summary: "composition with missing or invalid members",
    languages: [Rootform],
    codes: ["COMPOSITION_INVALID"],
    fix: Unsafe,
    reported_for: File,
}
