//! The declaration of `late-repetition`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/typing/blocks/bodies/imports.rs`
//! - `src/languages/terraform/typing/blocks/repetition.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "late-repetition",
    group: Suspicious,
    severity: Caution,
    summary: "`count` or `for_each` keys not known until apply",
    languages: [Terraform],
    reported_for: Unit,
}
