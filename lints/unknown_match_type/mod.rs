//! `unknown-match-type`: a type that never matches. The checks against schemas are in
//! `crate::rootform::evidence`.

use crate::diagnostic::Diagnostic;
use crate::lint::{Check, FixKind, Group, Lint, Scope, Source};
use crate::messages::unknown_match_type::{NAME, impossible, is_impossible};
use crate::rootform::evidence::type_kind;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::Root,
    summary: "`type` in a rule that no provider of the dialect has",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Reading, Check::Model(check)],
};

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
