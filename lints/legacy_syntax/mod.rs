//! The declaration of `legacy-syntax`. Its texts are in `messages.rs`, and besides its own pass, it is reported by:
//!
//! - `src/languages/rootform/model/legacy.rs`
//! - `src/languages/rootform/model/manifest.rs`
//! - `src/languages/rootform/root/link.rs`
//! - `src/languages/rootform/root/references.rs`
//! - `src/languages/rootform/typing/reference.rs`

mod adoption;
pub(crate) mod messages;

use crate::languages::rootform::passes::RootPass;
use crate::lint::declare_lint;

declare_lint! {
    name: "legacy-syntax",
    group: Correctness,
    summary: "Rootform syntax that predates version 0.1.0",
    languages: [Rootform],
    codes: ["UNKNOWN_BLOCK", "UNKNOWN_ATTRIBUTE", "INVALID_REFERENCE", "POLICY_OWNER_UNKNOWN"],
    fix: Either,
    reported_for: File,
    passes: [RootPass(adoption::check)],
}
