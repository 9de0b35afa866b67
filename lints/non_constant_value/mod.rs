//! The declaration of `non-constant-value`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "non-constant-value",
    group: Correctness,
    summary: "reference or function call where a constant is required",
    languages: [Terraform, Nomad, Packer],
    reported_for: Unit,
}
