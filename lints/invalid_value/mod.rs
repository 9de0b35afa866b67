//! The declaration of `invalid-value`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;
mod rejected;

use crate::lint::declare_lint;
use crate::terraform::pass::ModulePass;

declare_lint! {
    name: "invalid-value",
    group: Correctness,
    summary: "constant value that its attribute does not accept",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    codes: ["INVALID_VALUE"],
    fix: Unsafe,
    reported_for: File,
    passes: [ModulePass(rejected::check)],
}
