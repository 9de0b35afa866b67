//! The declaration of `unresolved-schema`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unresolved-schema",
    group: Schema,
    summary: "schema that cannot be found, read, or verified",
    languages: [WithSchema],
    reported_for: File,
}
