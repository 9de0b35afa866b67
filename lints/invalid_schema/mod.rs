//! The declaration of `invalid-schema`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-schema",
    group: Schema,
    summary: "error in a schema document",
    languages: [WithSchema],
    fix: Unsafe,
    reported_for: File,
}
