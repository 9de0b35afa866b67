//! `reference-in-string`: a reference that is text by mistake.
//!
//! ```hcl
//! zone = "var.zone"     # in quotes
//! name = "{var.zone}-a" # without the dollar sign of an interpolation
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/tags.rs`

pub(crate) mod messages;
mod rootform;
mod spelling;
mod terraform;

pub(super) use spelling::spelled_addresses;

use crate::languages::rootform::passes::SourcePass;
use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "reference-in-string",
    group: Suspicious,
    summary: "reference accidentally written as a plain string",
    languages: [Rootform, Terraform, Bake],
    fix: Unsafe,
    reported_for: Unit,
    passes: [SourcePass(rootform::check), ModulePass(terraform::check)],
}
