//! The declaration of `invalid-expression`. The engine reports it with the functions in `messages.rs`.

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
