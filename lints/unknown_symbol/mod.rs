//! `unknown-symbol`: a reference to something that is not defined. In Rootform sources, it is
//! reported by the modules that use `crate::messages::unknown_symbol`.

pub(crate) mod messages;
mod terraform;

use crate::lint::declare_lint;
use crate::terraform::ModulePass;

declare_lint! {
    name: "unknown-symbol",
    group: Correctness,
    summary: "reference to a symbol that is not defined",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    codes: ["CONCEPT_UNKNOWN", "CONTEXT_UNKNOWN", "RELATION_UNKNOWN", "RULE_UNKNOWN"],
    fix: Unsafe,
    reported_for: Unit,
    passes: [ModulePass(terraform::check)],
}
