//! The declaration of `too-many-blocks`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "too-many-blocks",
    group: Schema,
    summary: "more blocks than the schema allows",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
}
