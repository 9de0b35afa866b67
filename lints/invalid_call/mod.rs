//! The declaration of `invalid-call`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/bake/user_functions.rs`
//! - `src/languages/terraform/providers/functions.rs`
//! - `src/semantic/types/functions/`
//! - `src/semantic/types/infer/operators.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-call",
    group: Correctness,
    summary: "function call with missing, extra, or invalid arguments",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    traits: [RewritesExpressions, QuotesCodeInHelp],
}
