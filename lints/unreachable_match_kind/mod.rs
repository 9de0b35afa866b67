//! `unreachable-match-kind`: a `match` for a kind of block that never has instances.
//!
//! ```hcl
//! match {
//!   kind = "module"
//!   type = "example_network"
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::builtins::REACHABLE_KINDS;
use crate::languages::rootform::model::Match;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;

declare_lint! {
    name: "unreachable-match-kind",
    group: Suspicious,
    summary: "`match` block whose `kind` never matches",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for rule in &source.file.rules {
        let members = rule.composition.iter().flat_map(|composition| &composition.members);
        let member_matches = members.filter_map(|member| member.matching.as_ref());

        for matching in rule.matching.iter().chain(member_matches) {
            out.extend(check_match(matching));
        }
    }
}

/// Returns a diagnostic if a `match` block has a `kind` other than `resource` and `data`.
fn check_match(matching: &Match<'_>) -> Option<Diagnostic> {
    let kind = &matching.kind.as_ref()?.value;
    if REACHABLE_KINDS.contains(&kind.value.as_ref()) {
        return None;
    }

    let message = "this rule never matches: `kind` must be `resource` or `data`";
    Some(Diagnostic::new(NAME, kind.span, message))
}
