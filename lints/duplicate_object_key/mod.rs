//! The declaration of `duplicate-object-key`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-object-key",
    group: Suspicious,
    summary: "duplicate key in an object",
    languages: [All],
    reported_for: File,
    is_refined_by_languages: true,
}
