//! The declaration of `invalid-address`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/checks/`
//! - `src/languages/terraform/grammar/addresses.rs`
//! - `src/languages/terraform/grammar/keywords.rs`
//! - `src/languages/terraform/typing/blocks/bodies/imports.rs`
//! - `src/languages/terraform/typing/blocks/bodies/mod.rs`
//! - `src/languages/terraform/typing/blocks/ignored_changes.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-address",
    group: Correctness,
    summary: "invalid address in `depends_on`, `lifecycle`, `moved`, and the like",
    languages: [Terraform],
    fix: Unsafe,
    reported_for: Unit,
}
