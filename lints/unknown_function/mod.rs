//! The declaration of `unknown-function`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-function",
    group: Correctness,
    summary: "call to an unknown function",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    rewrites_expressions: true,
    reported_for: Unit,
    reports_unknown_names: true,
    quotes_code_in_help: true,
}
