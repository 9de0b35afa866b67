//! The declaration of `conflicting-attributes`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "conflicting-attributes",
    group: Schema,
    summary: "mutually exclusive attributes set together",
    languages: [Terraform, Packer, WithSchema],
    reported_for: File,
}
