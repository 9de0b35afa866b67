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
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/lint_files/custom/condition.rs`
//! - `src/languages/lint_files/migrations/value.rs`
//! - `src/languages/nomad/job_parts.rs`
//! - `src/languages/packer/builds.rs`
//! - `src/languages/table_checker/references.rs`
//! - `src/languages/table_checker/scope.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/`
//! - `src/languages/terragrunt/model/`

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
