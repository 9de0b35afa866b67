//! `invalid-template`: a template that cannot be rendered, or that contains a merge conflict.
//!
//! The engine reports template files with the functions in `messages.rs`. The pass adds the conflicts in heredocs.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terragrunt/checks/handover/generated_code.rs`
//! - `src/languages/terragrunt/checks/handover/generated_files.rs`
//! - `src/semantic/types/functions/templates.rs`

mod conflicts;
pub(crate) mod messages;

use crate::lint::{FilePass, declare_lint};

declare_lint! {
    name: "invalid-template",
    group: Correctness,
    summary: "template file with a syntax error or an undefined variable",
    languages: [Terraform, Packer, Terragrunt],
    reported_for: Unit,
    passes: [FilePass(conflicts::check)],
}
