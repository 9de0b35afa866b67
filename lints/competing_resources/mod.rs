//! `competing-resources`: two resources that manage the same settings, and undo the changes of each other.
//!
//! ```hcl
//! resource "aws_route_table" "main" {
//!   route { … }
//! }
//!
//! resource "aws_route" "internet" {
//!   route_table_id = aws_route_table.main.id # each apply of the table removes this route
//! }
//! ```

mod google_iam;
mod inline;
mod table;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "competing-resources",
    group: Suspicious,
    summary: "resources that overwrite each other's changes",
    languages: [Terraform],
    passes: [ModulePass(inline::check), ModulePass(google_iam::check)],
}
