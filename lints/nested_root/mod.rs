//! The declaration of `nested-root`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "nested-root",
    group: Suspicious,
    summary: "dialect or policy pack nested inside another",
    languages: [Rootform],
    reported_for: Unit,
}
