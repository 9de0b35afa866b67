//! The declaration of `unresolved-schema`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/providers/binder.rs`
//! - `src/schema/find/mod.rs`
//! - `src/schema/find/selection.rs`
//! - `src/schema/load/imports.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "unresolved-schema",
    group: Schema,
    summary: "schema that cannot be found, read, or verified",
    languages: [WithSchema],
    reported_for: File,
}
