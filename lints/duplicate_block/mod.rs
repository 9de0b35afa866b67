//! The declaration of `duplicate-block`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/nomad/mod.rs`
//! - `src/languages/terraform/checks/repeated_settings.rs`
//! - `src/schema/match_body/diagnostics.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-block",
    group: Correctness,
    summary: "repeated block where only one is allowed",
    languages: [Rootform, Terraform, Nomad],
    codes: ["DUPLICATE_BLOCK"],
    reported_for: Unit,
}
