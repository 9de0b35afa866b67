//! The declaration of `invalid-value`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-value",
    group: Correctness,
    summary: "constant value that its attribute does not accept",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    codes: ["INVALID_VALUE"],
    fix: Unsafe,
    reported_for: File,
}
