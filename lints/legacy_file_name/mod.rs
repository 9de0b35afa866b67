//! `legacy-file-name`: a source with the extension `.rf` or `.hcl` instead of `.rf.hcl`.
//!
//! ```hcl
//! # in `network.rf`, which should be `network.rf.hcl`
//! concept "subnet" {}
//! ```
//!
//! The pass reports `*.rf` files. The engine reports the blocks of Rootform in `*.hcl` files, with the function in
//! `messages.rs`.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/rootform/analyzer/unread_files.rs`

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::source::file_types::FileType;
use crate::source::text::strip_bom;
use crate::span::Span;

declare_lint! {
    name: "legacy-file-name",
    group: Deprecated,
    summary: "Rootform file named `*.rf` or `*.hcl` instead of `*.rf.hcl`",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    if source.file_type != FileType::LEGACY_ROOTFORM {
        return;
    }

    let text = source.document.text();
    let after_bom = Span::at(text.len() - strip_bom(text).len());
    let diagnostic =
        Diagnostic::new(NAME, after_bom, "Rootform ignores files with the extension `.rf`")
            .help("run `rf migrate`, or change the extension to `.rf.hcl`");
    out.push(diagnostic);
}
