//! The declaration of `unknown-attribute`. The engine reports it with the functions in `messages.rs`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/targets.rs`
//! - `src/languages/packer/requirements.rs`
//! - `src/languages/rootform/model/bodies.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/new_settings.rs`
//! - `src/languages/terragrunt/model/dependency_outputs.rs`
//! - `src/schema/`
//! - `src/semantic/types/infer/traversal.rs`

pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::migration;

declare_lint! {
    name: "unknown-attribute",
    group: Correctness,
    summary: "attribute not supported by its block",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, PlainHcl, WithSchema],
    codes: ["UNKNOWN_ATTRIBUTE"],
    fix: Either,
    reported_for: File,
    traits: [RewritesExpressions, ReportsUnknownNames, QuotesCodeInHelp],
    passes: [ModulePass(migration::offer_fixes)],
}
