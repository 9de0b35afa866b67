//! The declaration of `missing-file`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-file",
    group: Suspicious,
    warning_kind: Caution,
    summary: "function call that reads a nonexistent file",
    languages: [Terraform, Packer, Terragrunt],
    reported_for: Unit,
}
