//! The declaration of `too-few-blocks`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "too-few-blocks",
    group: Schema,
    summary: "body with fewer blocks of a type than the schema requires",
    languages: [Terraform, Nomad, Packer, WithSchema],
    reported_for: File,
}
