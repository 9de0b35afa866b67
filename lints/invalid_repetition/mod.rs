//! The declaration of `invalid-repetition`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-repetition",
    group: Correctness,
    summary: "invalid `count` or `for_each` value",
    languages: [Terraform],
    fix: Unsafe,
    rewrites_expressions: true,
    reported_for: Unit,
}
