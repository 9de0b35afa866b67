//! The declaration of `unknown-block`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::lint::migration;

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
