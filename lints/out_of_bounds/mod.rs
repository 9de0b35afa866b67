//! The declaration of `out-of-bounds`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "out-of-bounds",
    group: Schema,
    summary: "value outside the schema's `min` and `max`",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    reported_for: File,
}
