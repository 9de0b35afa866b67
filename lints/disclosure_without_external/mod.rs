//! The declaration of `disclosure-without-external`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/rootform/model/emission.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "disclosure-without-external",
    group: Correctness,
    summary: "`disclose` used without `external = \"allow\"`",
    languages: [Rootform],
    codes: ["DISCLOSE_REQUIRES_EXTERNAL_ALLOW"],
    reported_for: File,
}
