//! The declaration of `unlabeled-include`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unlabeled-include",
    group: Deprecated,
    summary: "`include` block without a label",
    languages: [Terragrunt],
    fix: Unsafe,
    reported_for: File,
}
