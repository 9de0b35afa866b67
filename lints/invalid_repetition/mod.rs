//! The declaration of `invalid-repetition`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/typing/blocks/repetition.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-repetition",
    group: Correctness,
    summary: "invalid `count` or `for_each` value",
    languages: [Terraform],
    fix: Unsafe,
    reported_for: Unit,
    traits: [RewritesExpressions],
}
