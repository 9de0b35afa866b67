//! The declaration of `pattern-mismatch`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "pattern-mismatch",
    group: Schema,
    summary: "string that does not match the schema's `pattern`",
    languages: [Terraform, WithSchema],
    reported_for: File,
}
