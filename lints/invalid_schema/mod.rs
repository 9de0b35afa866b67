//! The declaration of `invalid-schema`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/schema/find/mod.rs`
//! - `src/schema/load/`
//! - `src/schema/types/mod.rs`
//! - `src/schema/validate/attribute.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-schema",
    group: Schema,
    summary: "error in a schema document",
    languages: [WithSchema],
    fix: Unsafe,
    reported_for: File,
}
