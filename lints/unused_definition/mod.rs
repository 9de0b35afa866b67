//! `unused-definition`: a definition that is not used in its source root or module.
//!
//! ```hcl
//! variable "zone" {} # Terraform: there is no `var.zone`
//! concept "queue" {} # Rootform: there is no `concept.queue`
//! ```
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/table_checker/definitions.rs`

mod comments;
mod effects;
mod failures;
mod fragments;
pub(crate) mod messages;
mod removal;
mod rootform;
mod terraform;

use crate::languages::rootform::passes::RootPass;
use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "unused-definition",
    group: Suspicious,
    severity: Advice,
    summary: "unused variable, local, or other definition",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    no_fix: "`rf` only removes unused definitions from `*.tf` files; remove this one by hand",
    reported_for: Unit,
    traits: [ReportsUnusedCode, ReadsOnlyNames],
    passes: [RootPass(rootform::check), ModulePass(terraform::check)],
}
