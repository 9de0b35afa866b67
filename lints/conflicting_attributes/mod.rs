//! The declaration of `conflicting-attributes`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/nomad/batch_jobs.rs`
//! - `src/languages/packer/builds.rs`
//! - `src/languages/packer/components.rs`
//! - `src/languages/terraform/checks/calls.rs`
//! - `src/languages/terraform/grammar/blocks.rs`
//! - `src/languages/terraform/typing/provider_rules/body_rules.rs`
//! - `src/schema/validate/siblings.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "conflicting-attributes",
    group: Schema,
    summary: "mutually exclusive attributes set together",
    languages: [Terraform, Nomad, Packer, WithSchema],
    reported_for: File,
}
