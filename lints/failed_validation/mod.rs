//! The declaration of `failed-validation`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "failed-validation",
    group: Schema,
    summary: "value that fails a `validation` condition",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    reported_for: File,
}
