//! The declaration of `invalid-template`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-template",
    group: Correctness,
    summary: "template file with a syntax error or a variable that is not set",
    languages: [Terraform, Packer, Terragrunt],
    reported_for: Unit,
}
