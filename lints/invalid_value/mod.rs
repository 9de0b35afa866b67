//! `invalid-value`: a constant value that its attribute does not accept.
//!
//! ```hcl
//! resource "azurerm_servicebus_namespace" "orders" {
//!   minimum_tls_version = "1.1" # version 5 of `azurerm` no longer takes this value
//! }
//! ```
//!
//! The pass reports such values, which the migrations of a provider list. The engine reports all other values, with
//! the functions in `messages.rs`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/matrix.rs`
//! - `src/languages/bake/platforms.rs`
//! - `src/languages/lint_files/custom/reader.rs`
//! - `src/languages/nomad/placeholders.rs`
//! - `src/languages/packer/requirements.rs`
//! - `src/languages/rootform/model/`
//! - `src/languages/rootform/typing/statics.rs`
//! - `src/languages/table_checker/values.rs`
//! - `src/languages/table_checker/variables.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/stack.rs`

pub(crate) mod messages;
mod rejected;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-value",
    group: Correctness,
    summary: "invalid constant value for an attribute",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt],
    codes: ["INVALID_VALUE"],
    fix: Either,
    reported_for: File,
    passes: [ModulePass(rejected::check)],
}
