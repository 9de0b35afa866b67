//! `too-few-blocks`: a body without the blocks that it requires.
//!
//! The engine reports the blocks that a schema requires, with the functions in `messages.rs`. The passes add the blocks
//! that Terraform only requires in some circumstances.
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/providers/faults.rs`
//! - `src/schema/match_body/diagnostics.rs`
//! - `src/schema/validate/block.rs`

mod connections;
mod features;
pub(crate) mod messages;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "too-few-blocks",
    group: Schema,
    summary: "fewer blocks than the schema requires",
    languages: [Terraform, Nomad, Packer, WithSchema],
    reported_for: File,
    passes: [ModulePass(connections::check), ModulePass(features::check)],
}
