//! The declaration of `deprecated-block`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "deprecated-block",
    group: Deprecated,
    summary: "block that is marked as deprecated in the schema",
    languages: [Terraform, Nomad, WithSchema],
    fix: Unsafe,
    reported_for: File,
}
