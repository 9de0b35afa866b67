//! The declaration of `failed-validation`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/table_checker/variables.rs`
//! - `src/languages/terraform/checks/test_runs/expected_failures.rs`
//! - `src/languages/terraform/evaluation/planning/bodies.rs`
//! - `src/languages/terraform/evaluation/terraform_tests/assertions.rs`
//! - `src/languages/terraform/typing/inputs/validation_blocks.rs`
//! - `src/schema/validate/limits.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "failed-validation",
    group: Schema,
    summary: "value that fails a `validation` condition",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    reported_for: File,
}
