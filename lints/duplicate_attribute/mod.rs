//! The declaration of `duplicate-attribute`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/packer/builds.rs`
//! - `src/languages/terraform/grammar/blocks.rs`
//! - `src/languages/terraform/typing/inputs/variable_file.rs`
//! - `src/schema/match_body/diagnostics.rs`
//! - `src/syntax/duplicates.rs`
//! - `src/syntax/json/duplicates.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-attribute",
    group: Correctness,
    summary: "attribute set twice in the same body",
    languages: [All],
    codes: ["HCL_PARSE"],
    reported_for: File,
    traits: [RefinedByLanguages],
}
