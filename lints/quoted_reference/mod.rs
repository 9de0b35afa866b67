//! The declaration of `quoted-reference`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/terraform/grammar/addresses.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "quoted-reference",
    group: Deprecated,
    summary: "reference or keyword quoted in Terraform 0.11 style",
    languages: [Terraform],
    fix: Unsafe,
    reported_for: Unit,
}
