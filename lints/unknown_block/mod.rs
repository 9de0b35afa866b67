//! The declaration of `unknown-block`. The engine reports it with the functions in `messages.rs`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/nomad/mod.rs`
//! - `src/languages/rootform/root/manifests.rs`
//! - `src/languages/table_checker/structure.rs`
//! - `src/languages/table_checker/values.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/top_level.rs`
//! - `src/schema/match_body/diagnostics.rs`

pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::migration;

declare_lint! {
    name: "unknown-block",
    group: Correctness,
    summary: "unknown or misplaced block type",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["UNKNOWN_BLOCK"],
    fix: Unsafe,
    reported_for: File,
    traits: [ReportsUnknownNames],
    passes: [ModulePass(migration::offer_fixes)],
}
