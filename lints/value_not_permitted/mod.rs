//! The declaration of `value-not-permitted`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "value-not-permitted",
    group: Schema,
    summary: "value that is not in the `enum` list of the schema",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
    reports_unknown_names: true,
}
