//! The declaration of `syntax-error`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/file.rs`
//! - `src/languages/terraform/evaluation/questions/expression_file.rs`
//! - `src/lint/file.rs`
//! - `src/project/file/skip.rs`
//! - `src/project/terraform/upgrade/obstacles.rs`
//! - `src/syntax/conflict.rs`
//! - `src/syntax/json/error.rs`
//! - `src/syntax/validator/`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "syntax-error",
    group: Correctness,
    summary: "invalid HCL or JSON syntax",
    languages: [All],
    codes: ["HCL_PARSE"],
    fix: Unsafe,
    fixed_level: true,
    reported_for: File,
    traits: [ExplainedByTags],
}
