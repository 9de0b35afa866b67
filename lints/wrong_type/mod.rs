//! `wrong-type`: a value that does not have the expected type.
//!
//! The engine reports it with the functions in `messages.rs`. A pass adds the types inside `container_definitions`.

mod container_fields;
mod containers;
pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::lint::migration;

declare_lint! {
    name: "wrong-type",
    group: Schema,
    summary: "value of the wrong type",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
    traits: [RewritesExpressions, QuotesCodeInHelp],
    passes: [ModulePass(migration::offer_fixes), ModulePass(containers::check)],
}
