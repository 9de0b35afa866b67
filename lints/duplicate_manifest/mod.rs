//! `duplicate-manifest`: a second `dialect` or `policy_pack` block in a source root.

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::{FileSpan, Root, RootKind};
use crate::lint::declare_lint;

declare_lint! {
    name: "duplicate-manifest",
    group: Correctness,
    summary: "multiple `dialect` or `policy_pack` blocks in one source root",
    languages: [Rootform],
    codes: ["DIALECT_DUPLICATE", "PACK_DUPLICATE"],
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for (kind, code) in
        [(RootKind::Dialect, "DIALECT_DUPLICATE"), (RootKind::Pack, "PACK_DUPLICATE")]
    {
        let headers = root.manifest_headers(kind);
        let Some((first, others)) = headers.split_first() else { continue };

        for &FileSpan { file, span } in others {
            let message =
                format!("only one `{}` block is allowed in a source root", kind.block_type());
            let diagnostic = Diagnostic::new(NAME, span, message)
                .code(code)
                .related_at(locate(first.file, first.span, file, context.texts), "first block")
                .help("remove it or move it to another directory");
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}
