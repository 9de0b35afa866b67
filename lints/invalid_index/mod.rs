//! `invalid-index`: an index or a key that a value cannot have.
//!
//! ```hcl
//! zone = ["a", "b"][2]
//! name = helm_release.web.metadata[0].name # `metadata` is an object since version 3 of `helm`
//! ```
//!
//! Inference reports most of these mistakes, with the functions in `messages.rs`. The passes only run in the upgrade
//! of a provider.
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/providers/paths.rs`
//! - `src/semantic/types/infer/index.rs`
//! - `src/semantic/types/infer/literals.rs`
//! - `src/semantic/types/infer/loops.rs`

mod former_lists;
pub(crate) mod messages;
mod removed_lookups;
mod upgraded_attribute;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-index",
    group: Correctness,
    summary: "out-of-range index or nonexistent key",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, PlainHcl],
    fix: Unsafe,
    reported_for: Unit,
    traits: [RewritesExpressions, QuotesCodeInHelp],
    passes: [ModulePass(former_lists::check), ModulePass(removed_lookups::check)],
}
