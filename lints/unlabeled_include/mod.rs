//! The declaration of `unlabeled-include`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terragrunt/checks/top_level.rs`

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
