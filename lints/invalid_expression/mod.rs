//! The declaration of `invalid-expression`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/typing/form.rs`
//! - `src/languages/rootform/typing/predicate.rs`
//! - `src/languages/rootform/typing/punctuation.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-expression",
    group: Correctness,
    summary: "unsupported expression in `where` or `assert`",
    languages: [Rootform],
    codes: ["INVALID_EXPRESSION"],
    fix: Either,
    reported_for: File,
}
