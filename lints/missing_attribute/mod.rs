//! The declaration of `missing-attribute`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-attribute",
    group: Correctness,
    summary: "block without a required attribute",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["MISSING_ATTRIBUTE"],
    fix: Unsafe,
    reported_for: File,
}
