//! The declaration of `invalid-source`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/checks/local_sources.rs`
//! - `src/languages/terraform/grammar/requirements.rs`
//! - `src/languages/terraform/providers/lock_file.rs`
//! - `src/languages/terragrunt/checks/`
//! - `src/languages/terragrunt/model/evaluation/missing_files.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-source",
    group: Correctness,
    summary: "invalid module or provider source, or missing module directory",
    languages: [Terraform, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    traits: [ExplainedByTags],
}
