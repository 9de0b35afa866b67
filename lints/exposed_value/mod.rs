//! The declaration of `exposed-value`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/typing/blocks/bodies/outputs.rs`
//! - `src/languages/terraform/typing/blocks/calls.rs`
//! - `src/languages/terraform/typing/blocks/repetition.rs`
//! - `src/languages/terraform/typing/provider_rules/provider_schemas.rs`
//! - `src/languages/terraform/typing/provider_rules/unknown_arguments.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "exposed-value",
    group: Correctness,
    summary: "sensitive or ephemeral value that would be displayed or stored",
    languages: [Terraform],
    fix: Unsafe,
    reported_for: Unit,
}
