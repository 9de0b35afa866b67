//! The declaration of `unresolved-predicate`. The engine reports it with the functions in `messages.rs`.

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
