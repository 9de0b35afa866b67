//! The declaration of `pattern-mismatch`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/typing/provider_rules/primitive_rules.rs`
//! - `src/schema/validate/limits.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "pattern-mismatch",
    group: Schema,
    summary: "string that does not match the schema's `pattern`",
    languages: [Terraform, WithSchema],
    reported_for: File,
}
