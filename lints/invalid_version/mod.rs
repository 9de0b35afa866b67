//! The declaration of `invalid-version`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/packer/requirements.rs`
//! - `src/languages/table_checker/values.rs`
//! - `src/languages/terraform/checks/versions.rs`
//! - `src/languages/terraform/grammar/requirements.rs`
//! - `src/languages/terraform/providers/lock_file.rs`
//! - `src/languages/terraform/upgrade/constraints.rs`
//! - `src/languages/terragrunt/checks/handover/generated_code.rs`
//! - `src/languages/terragrunt/checks/handover/refused_locks.rs`
//! - `src/project/terraform/upgrade/obstacles.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-version",
    group: Correctness,
    summary: "invalid version constraint",
    languages: [Terraform, Packer, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    traits: [ExplainedByTags],
}
