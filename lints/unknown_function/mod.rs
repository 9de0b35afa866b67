//! The declaration of `unknown-function`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/bake/user_functions.rs`
//! - `src/languages/lint_files/custom/condition.rs`
//! - `src/languages/packer/mod.rs`
//! - `src/languages/terraform/checks/providers.rs`
//! - `src/languages/terraform/providers/functions.rs`
//! - `src/languages/terragrunt/checks/handover/generated_code.rs`
//! - `src/semantic/types/functions/call.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-function",
    group: Correctness,
    summary: "call to an unknown function",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    traits: [RewritesExpressions, ReportsUnknownNames, QuotesCodeInHelp],
}
