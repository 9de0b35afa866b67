//! The declaration of `value-not-permitted`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "value-not-permitted",
    group: Schema,
    summary: "value not listed in the schema's `enum`",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
    reports_unknown_names: true,
}
