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
