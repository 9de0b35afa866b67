//! The declaration of `sensitive-path`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "sensitive-path",
    group: Suspicious,
    summary: "sensitive attribute used in `where` or `identity`",
    languages: [Rootform],
    reported_for: Unit,
}
