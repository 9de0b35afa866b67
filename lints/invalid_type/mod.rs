//! The declaration of `invalid-type`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-type",
    group: Correctness,
    summary: "invalid type constraint",
    languages: [Terraform, Nomad, Packer, Bake],
    fix: Unsafe,
    reported_for: Unit,
    reports_unknown_names: true,
}
