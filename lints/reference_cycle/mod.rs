//! `reference-cycle`: a value that depends on itself.
//!
//! ```hcl
//! locals {
//!   name   = "${local.prefix}-web"
//!   prefix = lower(local.name)
//! }
//! ```
//!
//! The engine reports most cycles, with the functions in `messages.rs`. The pass only adds the cycles of `providers`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/targets.rs`
//! - `src/languages/table_checker/definitions.rs`
//! - `src/languages/terraform/typing/`
//! - `src/languages/terragrunt/checks/cycles.rs`
//! - `src/languages/terragrunt/checks/instances.rs`

pub(crate) mod messages;
mod providers;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "reference-cycle",
    group: Correctness,
    summary: "circular reference between values",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    reported_for: Unit,
    passes: [ModulePass(providers::check)],
}
