//! `unmatched-identity`: a link to a built-in concept whose `by` compares no identity: neither in this dialect, nor in
//! the other available ones, nor in those that are built into Rootform.

use super::undeclared_identity::messages::undeclared_for;
use crate::diagnostic::UnitDiagnostic;
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins;
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{Emitted, Key, Root, RootKind, SpannedName};
use crate::lint::declare_lint;
use foldhash::{HashMap, HashMapExt};
use std::cell::LazyCell;
use std::sync::Arc;

declare_lint! {
    name: "unmatched-identity",
    group: Suspicious,
    summary: "link to a built-in concept using non-identity attributes",
    languages: [Rootform],
    fix: Unsafe,
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    if root.kind != RootKind::Dialect {
        return;
    }

    let others = LazyCell::new(context.available_dialects);
    let mut attributes_by_concept = HashMap::new();

    for Emitted { file, link, to, .. } in root.emitted() {
        if to.owner() != Some(builtins::OWNER) {
            continue;
        }
        let Some(paths @ [first_path, ..]) = link.by.as_deref() else { continue };

        let own_attributes = attributes_by_concept
            .entry(&to.name.name)
            .or_insert_with(|| root.identity_attributes(to));
        // An identity that could not be read may have any attribute.
        let Some(own_attributes) = own_attributes else { continue };

        // Without an identity of its own, the link is meant for a dialect that may not be known.
        if own_attributes.is_empty() {
            continue;
        }
        if compares_any(paths, own_attributes) {
            continue;
        }
        // A mistake in the dialect may hide the rule that the link is meant for.
        if !root.is_resolved() {
            continue;
        }
        if compares_any(paths, &attributes_in_built_in_dialects(root, to)) {
            continue;
        }
        // This comes last, because it reads the other dialects.
        if may_match_in_other_dialect(root, &others, to, paths) {
            continue;
        }

        let target = format!("any rule with the concept `rf.concept.{}`", to.name.name);
        let diagnostic =
            undeclared_for(NAME, first_path.span, &first_path.name, &target, own_attributes);
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Checks whether one of the `others` may have a rule for `concept` whose identity has one of the `paths`.
fn may_match_in_other_dialect(
    root: &Root,
    others: &[Arc<Root>],
    concept: &Key,
    paths: &[SpannedName],
) -> bool {
    // `others` can have this dialect itself, and copies of it.
    let mut dialects = others.iter().filter(|other| other.names.owner != root.names.owner);
    dialects.any(|other| match other.identity_attributes(concept) {
        Some(attributes) => compares_any(paths, &attributes),
        None => true,
    })
}

/// Returns the identity attributes that the built-in dialects have for `concept`.
///
/// Neither their providers nor their `scope` matter, because a direct reference finds its target across providers. The
/// built-in dialect `hcp` relies on that to find an Azure network by `name`.
fn attributes_in_built_in_dialects(root: &Root, concept: &Key) -> Vec<&'static str> {
    let mut attributes = Vec::new();
    for dialect in &BUILT_IN_DIALECTS {
        // A dialect replaces the built-in one with its name.
        if root.names.owner.as_deref() != Some(dialect.name) {
            attributes.extend(dialect.identity_attributes(&concept.name.name));
        }
    }
    attributes
}

/// Checks whether one of the `paths` in `by` is among the identity `attributes`.
fn compares_any(paths: &[SpannedName], attributes: &[&str]) -> bool {
    paths.iter().any(|path| attributes.contains(&&*path.name))
}
