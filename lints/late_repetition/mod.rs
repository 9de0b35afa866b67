//! The declaration of `late-repetition`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "late-repetition",
    group: Suspicious,
    warning_kind: Caution,
    summary: "`count` or `for_each` keys not known until apply",
    languages: [Terraform],
    reported_for: Unit,
}
