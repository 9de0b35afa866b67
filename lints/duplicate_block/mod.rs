//! The declaration of `duplicate-block`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-block",
    group: Correctness,
    summary: "repeated block where only one is allowed",
    languages: [Rootform, Terraform, Nomad],
    codes: ["DUPLICATE_BLOCK"],
    reported_for: Unit,
}
