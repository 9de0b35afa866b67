//! The declaration of `attribute-group`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "attribute-group",
    group: Schema,
    summary: "too few or too many attributes set from a group",
    languages: [Terraform, Packer, WithSchema],
    reported_for: File,
}
