//! `unmatched-identity`: a link to a built-in concept whose `by` compares no identity: neither in this dialect, nor in
//! the other available ones, nor in those that are built into Rootform.

use super::undeclared_identity::messages::undeclared_for;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::built_in_dialects::{BUILT_IN_DIALECTS, as_of_release};
use crate::languages::rootform::builtins;
use crate::languages::rootform::passes::{RootContext, RootPass, SelectedDialects};
use crate::languages::rootform::root::{Emitted, Key, Root, RootKind, SpannedName};
use crate::lint::declare_lint;
use crate::text::listed;
use foldhash::{HashMap, HashMapExt};
use std::cell::LazyCell;

declare_lint! {
    name: "unmatched-identity",
    group: Suspicious,
    summary: "link to a built-in concept using non-identity attributes",
    languages: [Rootform],
    fix: Unsafe,
    traits: [ComparesSelectedDialects, NeedsAllDialects],
    passes: [RootPass(check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    if root.kind != RootKind::Dialect {
        return;
    }

    let selected = LazyCell::new(context.selected_dialects);
    let with_built_in =
        |found| SelectedDialects { found, built_in: BUILT_IN_DIALECTS.iter().collect() };
    let available = LazyCell::new(|| with_built_in((context.available_dialects)()));
    let mut attributes_by_concept = HashMap::new();
    let mut other_attributes_by_concept = HashMap::new();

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

        if compares_any(paths, own_attributes) {
            continue;
        }

        // Fast path: the dialects in the repository need not be read if a built-in one has the attribute.
        if !own_attributes.is_empty()
            && attributes_in_other_dialects(root, &with_built_in(Vec::new()), to)
                .is_some_and(|attributes| compares_any(paths, &attributes))
        {
            continue;
        }

        // Without an identity of its own, the link is meant for another dialect, so all of those have to be known.
        let others = if own_attributes.is_empty() { selected.as_ref() } else { Some(&*available) };
        let Some(others) = others else { continue };

        let other_attributes = other_attributes_by_concept
            .entry(&to.name.name)
            .or_insert_with(|| attributes_in_other_dialects(root, others, to));
        let Some(other_attributes) = other_attributes else { continue };

        // A mistake in the dialect may hide the rule that the link is meant for.
        if compares_any(paths, other_attributes) || !root.is_resolved() {
            continue;
        }

        let target = format!("any rule with the concept `rf.concept.{}`", to.name.name);
        let diagnostic = match (&own_attributes[..], &other_attributes[..]) {
            // Without any such rule, the link can only have an external target.
            ([], []) => continue,
            ([], others) => only_in_other_dialects(first_path, &target, others),
            (own, _) => undeclared_for(NAME, first_path.span, &first_path.name, &target, own),
        };
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Returns the sorted identity attributes that the `others` have for `concept`, unless some could not be read.
///
/// Neither their providers nor their `scope` matter, because a direct reference finds its target across providers. The
/// built-in dialect `hcp` relies on that to find an Azure network by `name`.
fn attributes_in_other_dialects<'a>(
    root: &Root,
    others: &'a SelectedDialects,
    concept: &Key,
) -> Option<Vec<&'a str>> {
    // They can include this dialect itself, its copies, and the built-in one that it replaces.
    let own_name = root.names.owner.as_deref();

    let mut attributes = Vec::new();
    for dialect in others.found.iter().filter(|it| it.names.owner.as_deref() != own_name) {
        if dialect.may_have_unread_rules_of(concept) {
            return None;
        }
        attributes.extend(dialect.identity_attributes(concept)?);
    }
    for dialect in others.built_in.iter().filter(|it| Some(it.name) != own_name) {
        attributes.extend(dialect.identity_attributes(&concept.name.name));
    }

    attributes.sort_unstable();
    attributes.dedup();
    Some(attributes)
}

/// Reports a `path` for a `target` whose rules are all in other dialects, so that their `attributes` can't be changed.
fn only_in_other_dialects(path: &SpannedName, target: &str, attributes: &[&str]) -> Diagnostic {
    let mut diagnostic = undeclared_for(NAME, path.span, &path.name, target, attributes);
    if diagnostic.fix.is_none() {
        diagnostic.set_help(format!("use {}", listed(attributes, "or")));
    }
    as_of_release(diagnostic)
}

/// Checks whether one of the `paths` in `by` is among the identity `attributes`.
fn compares_any(paths: &[SpannedName], attributes: &[&str]) -> bool {
    paths.iter().any(|path| attributes.contains(&&*path.name))
}
