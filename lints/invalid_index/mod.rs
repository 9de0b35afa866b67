//! The declaration of `invalid-index`. The engine reports it with the functions in `messages.rs`.

mod former_lists;
pub(crate) mod messages;

use crate::lint::declare_lint;
use crate::terraform::pass::ModulePass;

declare_lint! {
    name: "invalid-index",
    group: Correctness,
    summary: "index or key that a value cannot have",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    passes: [ModulePass(former_lists::check)],
}
