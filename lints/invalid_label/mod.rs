//! The declaration of `invalid-label`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-label",
    group: Correctness,
    summary: "missing, unexpected, or invalid block label",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["INVALID_LABEL"],
    fix: Unsafe,
    reported_for: File,
    reports_unknown_names: true,
    is_explained_by_tags: true,
}
