//! `unknown-symbol`: a reference to something that is not defined.
//!
//! ```hcl
//! variable "region" {}
//!
//! output "region" {
//!   value = var.regoin
//! }
//! ```
//!
//! In languages other than Terraform, the engine reports it with the functions in `messages.rs`.

mod corrections;
mod guesses;
pub(super) mod interface;
pub(crate) mod messages;
mod suggestions;
mod terraform;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "unknown-symbol",
    group: Correctness,
    summary: "reference to an undefined name",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    codes: ["CONCEPT_UNKNOWN", "CONTEXT_UNKNOWN", "RELATION_UNKNOWN", "RULE_UNKNOWN"],
    fix: Unsafe,
    reported_for: Unit,
    traits: [ReportsUnknownNames, ChecksModuleInterface, QuotesCodeInHelp],
    passes: [ModulePass(terraform::check)],
}
