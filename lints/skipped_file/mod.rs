//! The declaration of `skipped-file`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "skipped-file",
    group: Suspicious,
    warning_kind: Caution,
    summary: "template, HCL 1, or encrypted file that cannot be checked",
    languages: [All],
    reported_for: File,
}
