//! The declaration of `unknown-directive`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-directive",
    group: Correctness,
    summary: "invalid or misplaced `rf-lint:` or `rf-fmt:` comment",
    languages: [All],
    fix: Unsafe,
    reported_for: File,
}
