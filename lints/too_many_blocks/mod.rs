//! The declaration of `too-many-blocks`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/providers/faults.rs`
//! - `src/languages/terraform/typing/provider_rules/body_rules.rs`
//! - `src/schema/validate/block.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "too-many-blocks",
    group: Schema,
    summary: "more blocks than the schema allows",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
}
