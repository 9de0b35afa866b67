//! The declaration of `nesting-too-deep`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/schema/validate/mod.rs`
//! - `src/syntax/json/tokens.rs`
//! - `src/syntax/validator/mod.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "nesting-too-deep",
    group: Correctness,
    summary: "code nested more than 256 levels deep",
    languages: [All],
    codes: ["NESTING_TOO_DEEP"],
    fixed_level: true,
    reported_for: File,
}
