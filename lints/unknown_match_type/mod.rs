//! `unknown-match-type`: a type that never matches. The checks against schemas are in
//! `crate::rootform::evidence`.

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::lint::declare_lint;
use crate::messages::unknown_match_type::{impossible, is_impossible};
use crate::providers::Kind;
use crate::rootform::evidence::{type_kind, with_kind};
use crate::rootform::model::Match;
use crate::rootform::passes::{Source, SourcePass};
use crate::rootform::typing::{Static, Written};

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
                let edits = as_data_source(source, matching, name);
                out.push(impossible(name.inner(), &name.value).fix_from_help(edits));
            }
        }
    }
}

/// Returns the edits that replace the prefix `data.` of the type `name` by a `kind`.
fn as_data_source(
    source: &Source<'_, '_>,
    matching: &Match<'_>,
    name: &Static<'_>,
) -> Option<Vec<Edit>> {
    let rest = name.value.strip_prefix("data.").filter(|rest| !is_impossible(rest))?;
    let mut edits = vec![Edit::replace(name.inner(), rest)];
    if matching.kind.as_ref().is_none_or(|kind| kind.value.value != "data") {
        edits.push(with_kind(source.document, name.span, Kind::Data)?);
    }
    (name.written == Written::Quoted).then_some(edits)
}
