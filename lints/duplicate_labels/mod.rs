//! The declaration of `duplicate-labels`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-labels",
    group: Schema,
    summary: "two blocks with the same type and labels",
    languages: [Terraform, Nomad, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
}
