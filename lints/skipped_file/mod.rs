//! The declaration of `skipped-file`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/project/diagnostics/of_file.rs`
//! - `src/project/file/skip.rs`
//! - `src/report/unchecked.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "skipped-file",
    group: Suspicious,
    severity: Caution,
    summary: "template, HCL 1, or encrypted file that cannot be checked",
    languages: [All],
    reported_for: File,
}
