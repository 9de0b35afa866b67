//! The declaration of `out-of-bounds`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/table_checker/values.rs`
//! - `src/languages/terraform/typing/provider_rules/primitive_rules.rs`
//! - `src/languages/terraform/typing/provider_rules/value_rules.rs`
//! - `src/schema/validate/limits.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "out-of-bounds",
    group: Schema,
    summary: "value outside the schema's `min` and `max`",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    reported_for: File,
}
