//! `misplaced-policy`: a policy among the sources of a dialect.

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::Root;
use crate::lint::declare_lint;

declare_lint! {
    name: "misplaced-policy",
    group: Correctness,
    summary: "policy defined in a dialect instead of a policy pack",
    languages: [Rootform],
    codes: ["POLICY_NOT_ALLOWED"],
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some(manifest) = root.dialect_header() else { return };

    for (file, policy) in root.all_policies() {
        let dialect = locate(manifest.file, manifest.span, file, context.texts);
        let diagnostic =
            Diagnostic::new(NAME, policy.header, "policies are not allowed in a dialect")
                .code("POLICY_NOT_ALLOWED")
                .related_at(dialect, "dialect defined here")
                .help("move it to a policy pack in another directory");
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}
