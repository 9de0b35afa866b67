//! The declaration of `exposed-value`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "exposed-value",
    group: Correctness,
    summary: "sensitive or ephemeral value that would be displayed or stored",
    languages: [Terraform],
    reported_for: Unit,
}
