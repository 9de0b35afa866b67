//! The declaration of `invalid-label`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/bake/targets.rs`
//! - `src/languages/lint_files/migrations/reader.rs`
//! - `src/languages/packer/components.rs`
//! - `src/languages/rootform/model/labels.rs`
//! - `src/languages/terraform/grammar/blocks.rs`
//! - `src/languages/terraform/grammar/names.rs`
//! - `src/lint/custom.rs`
//! - `src/schema/match_body/diagnostics.rs`
//! - `src/schema/validate/block.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-label",
    group: Correctness,
    summary: "missing, unexpected, or invalid block label",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["INVALID_LABEL"],
    fix: Unsafe,
    reported_for: File,
    traits: [ReportsUnknownNames, ExplainedByTags],
}
