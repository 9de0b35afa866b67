//! The declaration of `duplicate-labels`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/schema/validate/block.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-labels",
    group: Schema,
    summary: "two blocks with the same type and labels",
    languages: [Terraform, Nomad, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
}
