//! The declaration of `reserved-owner`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "reserved-owner",
    group: Correctness,
    summary: "dialect using the reserved name `rf`",
    languages: [Rootform],
    codes: ["DIALECT_RESERVED"],
    reported_for: File,
}
