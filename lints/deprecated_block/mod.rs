//! The declaration of `deprecated-block`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;
pub(super) mod migration;

use crate::lint::declare_lint;
use crate::terraform::pass::ModulePass;

declare_lint! {
    name: "deprecated-block",
    group: Deprecated,
    summary: "block that is marked as deprecated in the schema",
    languages: [Terraform, Nomad, WithSchema],
    fix: Unsafe,
    reported_for: File,
    passes: [ModulePass(migration::offer_fixes)],
}
