//! `unreachable-emission`: emission that never finds its target.

use crate::diagnostic::{Diagnostic, FileDiagnostic, Location};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Emitted, Root};
use crate::rootform::typing::SymbolKind;

declare_lint! {
    name: "unreachable-emission",
    group: Suspicious,
    summary: "link that never finds its target",
    languages: [Rootform],
    passes: [RootPass(check)],
}

/// Maximum number of rules that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    let can_fail = |Emitted { link, to, .. }| link.by.is_none() && root.names.is_own(to.owner());
    // A rule that could not be parsed may have an `endpoint`.
    if !root.names_are_known()
        || root.all_rules().all(|(_, rule)| rule.has_endpoint)
        || !root.emitted().any(can_fail)
    {
        return;
    }
    let targets = root.link_targets();
    let links =
        targets.iter().flat_map(|target| target.links.iter().map(move |link| (target, link)));
    for (target, emitted) in links.filter(|(target, found)| target.is_unreachable(found.link)) {
        let Emitted { file, link, to, .. } = *emitted;
        let name = &to.name.name;
        let message = match to.kind {
            SymbolKind::Rule => format!("unreachable target: rule `{name}` has no `endpoint`"),
            _ => format!("unreachable target: no rule for concept `{name}` has an `endpoint`"),
        };
        let mut diagnostic = Diagnostic::new(NAME, link.header, message)
            .help("add an `endpoint` block to the rule, or a `match` block here");
        for (other, rule) in target.rules.iter().take(MAX_SHOWN) {
            let place = Location {
                file: (*other != file).then(|| (context.texts)(*other)),
                span: rule.header,
            };
            diagnostic = diagnostic.related_at(place, "rule without `endpoint`");
        }
        out.push(FileDiagnostic { file, diagnostic });
    }
}
