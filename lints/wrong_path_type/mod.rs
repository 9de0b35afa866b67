//! The declaration of `wrong-path-type`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "wrong-path-type",
    group: Suspicious,
    summary: "attribute path leading to a value of an unsupported type",
    languages: [Rootform],
    codes: ["VIA_VALUE_SHAPE"],
    fix: Unsafe,
    reported_for: Unit,
}
