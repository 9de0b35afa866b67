//! The declaration of `unresolved-predicate`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/evidence/path_fixes.rs`
//! - `src/languages/rootform/typing/assertion.rs`
//! - `src/languages/rootform/typing/predicate.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unresolved-predicate",
    group: Correctness,
    summary: "`where` operand that is not a comparison",
    languages: [Rootform],
    codes: ["PREDICATE_UNRESOLVED"],
    fix: Either,
    reported_for: File,
}
