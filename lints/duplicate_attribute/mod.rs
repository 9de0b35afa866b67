//! The declaration of `duplicate-attribute`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-attribute",
    group: Correctness,
    summary: "attribute set twice in the same body",
    languages: [All],
    codes: ["HCL_PARSE"],
    reported_for: File,
    is_refined_by_languages: true,
}
