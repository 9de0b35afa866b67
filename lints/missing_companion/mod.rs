//! `missing-companion`: an attribute that is set without another one that it requires.
//!
//! The engine reports the pairs in schemas, with the functions in `messages.rs`. The pass adds the keys and the
//! `attribute` blocks of an `aws_dynamodb_table`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/bake/matrix.rs`
//! - `src/languages/terraform/typing/provider_rules/body_rules.rs`
//! - `src/schema/validate/siblings.rs`

pub(crate) mod messages;
mod table_keys;

use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;

declare_lint! {
    name: "missing-companion",
    group: Schema,
    summary: "attribute set without another attribute it requires",
    languages: [Terraform, Bake, WithSchema],
    reported_for: File,
    passes: [ModulePass(table_keys::check)],
}
