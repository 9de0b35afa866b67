//! The declaration of `invalid-reference`. Its texts are in `messages/`, and it is reported by:
//!
//! - `src/languages/bake/targets.rs`
//! - `src/languages/rootform/evidence/path_fixes.rs`
//! - `src/languages/rootform/model/emission.rs`
//! - `src/languages/rootform/root/references.rs`
//! - `src/languages/rootform/typing/`
//! - `src/languages/terraform/typing/blocks/bodies/mod.rs`
//! - `src/languages/terraform/typing/blocks/test_files.rs`
//! - `src/languages/terraform/typing/references/`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-reference",
    group: Correctness,
    summary: "malformed or misplaced reference",
    languages: [Rootform, Terraform, Bake],
    codes: ["INVALID_REFERENCE"],
    fix: Either,
    reported_for: Unit,
}
