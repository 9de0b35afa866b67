//! The declaration of `contradictory-schema`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "contradictory-schema",
    group: Suspicious,
    summary: "schema with conflicting rules or an invalid default",
    languages: [WithSchema],
    reported_for: File,
}
