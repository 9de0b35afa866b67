//! The declaration of `value-not-permitted`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/grammar/keywords.rs`
//! - `src/languages/terraform/typing/provider_rules/value_rules.rs`
//! - `src/schema/validate/limits.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "value-not-permitted",
    group: Schema,
    summary: "value not listed in the schema's `enum`",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
    traits: [ReportsUnknownNames],
}
