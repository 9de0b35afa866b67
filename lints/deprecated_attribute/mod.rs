//! The declaration of `deprecated-attribute`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use super::deprecated_block::migration;
use crate::lint::declare_lint;
use crate::terraform::pass::ModulePass;

declare_lint! {
    name: "deprecated-attribute",
    group: Deprecated,
    summary: "attribute that is marked as deprecated in the schema",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    reported_for: File,
    passes: [ModulePass(migration::offer_fixes)],
}
