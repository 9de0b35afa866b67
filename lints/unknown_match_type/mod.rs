//! `unknown-match-type`: a `type` that never matches.
//!
//! This pass reports the names that no type can have. `crate::languages::rootform::evidence` checks all other names against the
//! schemas of the providers.
//!
//! ```hcl
//! match {
//!   type = "data.aws_vpc" # fixed as `kind = "data"` and `type = "aws_vpc"`
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/rootform/evidence/provider_check.rs`
//! - `src/languages/rootform/evidence/type_check.rs`

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::languages::rootform::evidence::{type_kind, with_kind};
use crate::languages::rootform::model::Match;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::languages::rootform::typing::{Static, Written};
use crate::lint::declare_lint;
use crate::messages::unknown_match_type::{impossible, is_impossible};
use crate::providers::DefinitionKind;

declare_lint! {
    name: "unknown-match-type",
    group: Suspicious,
    summary: "rule matching a `type` not found in the dialect's providers",
    languages: [Rootform],
    fix: Unsafe,
    reported_for: Unit,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for rule in &source.file.rules {
        let members = rule.composition.iter().flat_map(|composition| &composition.members);
        let member_matches = members.filter_map(|member| member.matching.as_ref());

        for matching in rule.matching.iter().chain(member_matches) {
            out.extend(check_match(matching, source));
        }
    }
}

/// Returns a diagnostic if no type can have the name in a `match` block.
fn check_match(matching: &Match<'_>, source: &Source<'_, '_>) -> Option<Diagnostic> {
    let type_name = &matching.of_type.as_ref()?.value;
    if !is_impossible(&type_name.value) {
        return None;
    }

    // `unreachable-match-kind` reports a `kind` other than `resource` and `data`.
    let kind = type_kind(matching.kind.as_ref().map(|kind| &*kind.value.value))?;

    let edits = move_prefix_to_kind(type_name, kind, source);
    Some(impossible(type_name.inner(), &type_name.value).fix_from_help(edits))
}

/// Returns the edits that replace the prefix `data.` of a type with `kind = "data"`. `kind` is the current kind.
fn move_prefix_to_kind(
    type_name: &Static<'_>,
    kind: DefinitionKind,
    source: &Source<'_, '_>,
) -> Option<Vec<Edit>> {
    // The edit replaces the text between the quotes.
    if type_name.written != Written::Quoted {
        return None;
    }

    let without_prefix = type_name.value.strip_prefix("data.")?;
    if is_impossible(without_prefix) {
        return None;
    }

    let mut edits = vec![Edit::replace(type_name.inner(), without_prefix)];
    if kind != DefinitionKind::Data {
        edits.extend(with_kind(source.document, type_name.span, DefinitionKind::Data)?);
    }
    Some(edits)
}
