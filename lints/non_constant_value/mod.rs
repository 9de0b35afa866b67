//! The declaration of `non-constant-value`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/nomad/mod.rs`
//! - `src/languages/packer/mod.rs`
//! - `src/languages/table_checker/references.rs`
//! - `src/languages/terraform/checks/computed_settings.rs`
//! - `src/languages/terraform/grammar/constants.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "non-constant-value",
    group: Correctness,
    summary: "reference or function call where a constant is required",
    languages: [Terraform, Nomad, Packer],
    fix: Unsafe,
    reported_for: Unit,
}
