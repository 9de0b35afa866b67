//! The declaration of `invalid-version`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-version",
    group: Correctness,
    summary: "invalid version constraint",
    languages: [Terraform, Packer, Terragrunt],
    reported_for: Unit,
    is_explained_by_tags: true,
}
