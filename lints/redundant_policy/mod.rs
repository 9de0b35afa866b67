//! `redundant-policy`: a policy with the same target and assertion as another one in its pack.

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::Root;
use crate::lint::declare_lint;
use foldhash::HashMap;

declare_lint! {
    name: "redundant-policy",
    group: Suspicious,
    severity: Advice,
    summary: "policy with the same target and assertion as another",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for policies in root.policies_by_target() {
        let mut first_by_assertion = HashMap::default();

        for (file, policy) in policies {
            let (Some(name), Some(assertion)) = (&policy.name, &policy.assertion) else { continue };
            let name = &*name.name;
            let (first_file, first_header, first_name) =
                *first_by_assertion.entry(assertion).or_insert((file, policy.header, name));

            // This is the first policy itself, or a copy that `duplicate-definition` reports.
            if name == first_name {
                continue;
            }

            let message =
                format!("policy `{name}` has the same target and assertion as `{first_name}`");
            let diagnostic = Diagnostic::new(NAME, policy.header, message)
                .related_at(
                    locate(first_file, first_header, file, context.texts),
                    "first checked here",
                )
                .help("change its `target` or `assert`, or remove it");
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}
