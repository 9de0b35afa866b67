//! The declaration of `no-matching-variant`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/schema/validate/variants.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "no-matching-variant",
    group: Schema,
    summary: "body matching none or several of the schema's variants",
    languages: [WithSchema],
    reported_for: File,
}
