//! `missing-provider`: a dialect that has rules, but no `provider` block.

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{FileSpan, Root};
use crate::lint::declare_lint;

declare_lint! {
    name: "missing-provider",
    group: Correctness,
    summary: "dialect with rules but no provider",
    languages: [Rootform],
    codes: ["PROVIDER_REQUIRED"],
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, _: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some(FileSpan { file, span }) = root.dialect_header() else { return };
    if root.all_rules().next().is_none() || root.names_provider() {
        return;
    }

    let diagnostic =
        Diagnostic::new(NAME, span, "missing `provider` block in a dialect with rules")
            .code("PROVIDER_REQUIRED")
            .help("add a block such as `provider \"hashicorp/aws\" { version = \">= 5.0.0\" }`");
    out.push(UnitDiagnostic::new(file, diagnostic));
}
