//! `wrong-type`: a value that does not have the expected type.
//!
//! The engine reports it with the functions in `messages.rs`. A pass adds the types inside `container_definitions`.
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/matrix.rs`
//! - `src/languages/lint_files/custom/condition.rs`
//! - `src/languages/nomad/runtime_names.rs`
//! - `src/languages/packer/components.rs`
//! - `src/languages/table_checker/values.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/handover/rejected_inputs.rs`
//! - `src/languages/terragrunt/checks/inputs/passed_outputs.rs`
//! - `src/schema/misspellings.rs`
//! - `src/schema/validate/attribute.rs`
//! - `src/semantic/types/`

mod container_fields;
mod containers;
pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::migration;

declare_lint! {
    name: "wrong-type",
    group: Schema,
    summary: "value of the wrong type",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, PlainHcl, WithSchema],
    fix: Unsafe,
    reported_for: File,
    traits: [RewritesExpressions, QuotesCodeInHelp],
    passes: [ModulePass(migration::offer_fixes), ModulePass(containers::check)],
}
