//! The declaration of `missing-file`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terragrunt/checks/file_calls.rs`
//! - `src/languages/terragrunt/checks/handover/copied_paths.rs`
//! - `src/languages/terragrunt/checks/handover/generated_files.rs`
//! - `src/languages/terragrunt/model/evaluation/missing_files.rs`
//! - `src/semantic/types/functions/files.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-file",
    group: Suspicious,
    severity: Caution,
    summary: "function call that reads a nonexistent file",
    languages: [Terraform, Packer, Terragrunt],
    reported_for: Unit,
}
