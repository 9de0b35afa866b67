//! The declaration of `attribute-group`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/typing/provider_rules/body_rules.rs`
//! - `src/schema/validate/siblings.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "attribute-group",
    group: Schema,
    summary: "too few or too many attributes set from a group",
    languages: [Terraform, Packer, WithSchema],
    reported_for: File,
}
