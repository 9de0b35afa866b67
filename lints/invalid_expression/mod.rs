//! The declaration of `invalid-expression`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-expression",
    group: Correctness,
    summary: "expression that `where` or `assert` does not support",
    languages: [Rootform],
    codes: ["INVALID_EXPRESSION"],
    fix: Either,
    reported_for: File,
}
