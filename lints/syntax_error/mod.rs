//! The declaration of `syntax-error`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "syntax-error",
    group: Correctness,
    summary: "invalid HCL or JSON syntax",
    languages: [All],
    codes: ["HCL_PARSE"],
    fixed_level: true,
    reported_for: File,
    is_explained_by_tags: true,
}
