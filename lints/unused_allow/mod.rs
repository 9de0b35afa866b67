//! The declaration of `unused-allow`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unused-allow",
    group: Style,
    summary: "`allow` comment that suppresses nothing",
    languages: [All],
    reports_unused_code: true,
    fix: Either,
    reported_for: File,
}
