//! `unknown-match-type`: a type that never matches. The checks against schemas are in
//! `crate::rootform::evidence`.

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::messages::unknown_match_type::{impossible, is_impossible};
use crate::rootform::evidence::type_kind;
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "unknown-match-type",
    group: Suspicious,
    summary: "`type` in a rule that no provider of the dialect has",
    languages: [Rootform],
    fix: Unsafe,
    reported_for: Unit,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for rule in &source.file.rules {
        let members = rule.composition.iter().flat_map(|composition| &composition.members);
        for matching in rule.matching.iter().chain(members.flat_map(|member| &member.matching)) {
            if let Some(name) = matching.of_type.as_ref().map(|field| &field.value)
                && is_impossible(&name.value)
                && type_kind(matching.kind.as_ref().map(|field| &*field.value.value)).is_some()
            {
                out.push(impossible(name.inner(), &name.value));
            }
        }
    }
}
