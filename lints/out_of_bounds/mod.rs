//! The declaration of `out-of-bounds`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "out-of-bounds",
    group: Schema,
    summary: "value outside the `min` and `max` in the schema",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    reported_for: File,
}
