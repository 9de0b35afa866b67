//! `unreachable-match-kind`: a `match` for a kind of block that never has instances.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::builtins::REACHABLE_KINDS;
use crate::rootform::model::Match;
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "unreachable-match-kind",
    group: Suspicious,
    summary: "`match` block with a `kind` that never matches",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for rule in &source.file.rules {
        let members = rule.composition.iter().flat_map(|composition| &composition.members);
        let matches = members.map(|member| &member.matching);
        for matching in std::iter::once(&rule.matching).chain(matches).flatten() {
            out.extend(unreachable(matching));
        }
    }
}

fn unreachable(matching: &Match) -> Option<Diagnostic> {
    let kind = &matching.kind.as_ref()?.value;
    if REACHABLE_KINDS.contains(&&*kind.value) {
        return None;
    }
    let message = format!("`match` never finds blocks of the kind `{}`", kind.value);
    let help = "use `resource` or `data`";
    Some(Diagnostic::new(NAME, kind.span, message).help(help))
}
