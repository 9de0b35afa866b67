//! The declaration of `reference-cycle`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "reference-cycle",
    group: Correctness,
    summary: "value that depends on itself",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    reported_for: Unit,
}
