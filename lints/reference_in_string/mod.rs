//! `reference-in-string`: a reference that is text by mistake.
//!
//! ```hcl
//! zone = "var.zone"     # in quotes
//! name = "{var.zone}-a" # without the dollar sign of an interpolation
//! ```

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
    languages: [Rootform, Terraform],
    fix: Unsafe,
    passes: [SourcePass(rootform::check), ModulePass(terraform::check)],
}
