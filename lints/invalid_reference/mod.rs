//! The declaration of `invalid-reference`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-reference",
    group: Correctness,
    summary: "malformed or misplaced reference",
    languages: [Rootform, Terraform],
    codes: ["INVALID_REFERENCE"],
    fix: Either,
    reported_for: Unit,
}
