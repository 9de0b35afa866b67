//! `nested-root`: a source root that Rootform also reads as a part of an outer one.

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::Root;
use crate::lint::declare_lint;

declare_lint! {
    name: "nested-root",
    group: Suspicious,
    summary: "dialect or policy pack nested inside another",
    languages: [Rootform],
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some((file, header)) = root.manifest() else { return };
    let Some(outer) = (context.enclosing_manifest)() else { return };

    let diagnostic = Diagnostic::new(NAME, header, "this source root is inside another one")
        .related_at(outer, "Rootform reads both as one root, and rejects it")
        .help("move the two into separate directories");
    out.push(UnitDiagnostic::new(file, diagnostic));
}
