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

use crate::lint::declare_lint;
use crate::rootform::passes::SourcePass;
use crate::terraform::pass::ModulePass;

declare_lint! {
    name: "reference-in-string",
    group: Suspicious,
    summary: "string that spells a reference",
    languages: [Rootform, Terraform],
    fix: Unsafe,
    passes: [SourcePass(rootform::check), ModulePass(terraform::check)],
}
