//! The declaration of `invalid-call`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-call",
    group: Correctness,
    summary: "function call with missing, extra, or invalid arguments",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    rewrites_expressions: true,
    reported_for: Unit,
    quotes_code_in_help: true,
}
