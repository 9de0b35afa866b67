//! `undeclared-endpoint`: a rule that is the target of a link, but has no `identity` or `endpoint` block.
//!
//! A link is a `context`, `relation` or `contribution` block. It needs both blocks to find its target.
//!
//! ```hcl
//! rule "queue" { # has neither block
//!   as = concept.queue
//! }
//!
//! rule "worker" {
//!   relation "reads" {
//!     to = concept.queue
//!
//!     match {
//!       by = target.id
//!     }
//!   }
//! }
//! ```

mod compared_attributes;
mod fix;

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::{Emitted, LinkTarget, Root, RuleIndex};
use crate::lint::declare_lint;
use crate::text::listed;
use std::collections::{BTreeMap, BTreeSet};

declare_lint! {
    name: "undeclared-endpoint",
    group: Suspicious,
    summary: "link target with no `identity` or `endpoint`",
    languages: [Rootform],
    fix: Unsafe,
    traits: [NeedsAllDialects],
    passes: [RootPass(check), RootPass(compared_attributes::check)],
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // If a block or a reference is invalid, not all links and targets are known.
    if !root.names_are_known() {
        return;
    }

    // Fast path: the links only need to be resolved if some rule lacks a block.
    if root.all_rules().all(|(_, rule)| has_both_blocks(rule)) {
        return;
    }

    for linked in linked_rules(root) {
        if linked.is_covered_by_other_lint || has_both_blocks(linked.rule) {
            continue;
        }
        let Some(name) = &linked.rule.name else { continue };

        // Only a link with a `match` block reads `identity`.
        let is_harmless = linked.rule.has_endpoint && !linked.has_link_with_match;
        let diagnostic = undeclared_endpoint(&name.name, &linked, context).advice_if(is_harmless);
        out.push(UnitDiagnostic::new(linked.file, diagnostic));
    }
}

/// A rule that is the target of at least one link.
struct LinkedRule<'a> {
    rule: &'a RuleIndex,
    /// The index of the file that contains the rule.
    file: FileId,
    /// The link that the diagnostic points to.
    first_link: Emitted<'a>,
    /// The attributes that the links to the rule compare: `id` for `by = target.id`. Those that `undeclared-identity`
    /// reports are omitted.
    compared_attributes: BTreeSet<&'a str>,
    has_link_with_match: bool,
    /// Whether another lint already reports a missing block, at one of the links.
    is_covered_by_other_lint: bool,
}

/// Returns the rules that links lead to, in the order of the source.
fn linked_rules(root: &Root) -> impl Iterator<Item = LinkedRule<'_>> {
    // `to = rule.queue` and `to = concept.queue` are two targets that can lead to one rule, so they are merged.
    let mut rules_by_position = BTreeMap::new();

    for target in root.link_targets() {
        let mut attributes = compared_attributes(&target);
        let has_link_with_match = target.links.iter().any(|emitted| emitted.link.by.is_some());
        let is_covered = is_covered_by_other_lint(&target, &attributes);
        if target.is_own
            && let Some(declared) = root.identity_attributes(target.to)
        {
            attributes.retain(|attribute| declared.binary_search(attribute).is_ok());
        }

        for &(file, rule) in &target.rules {
            let linked =
                rules_by_position.entry((file, rule.header)).or_insert_with(|| LinkedRule {
                    rule,
                    file,
                    first_link: target.links[0],
                    compared_attributes: BTreeSet::new(),
                    has_link_with_match: false,
                    is_covered_by_other_lint: false,
                });
            linked.compared_attributes.extend(&attributes);
            linked.has_link_with_match |= has_link_with_match;
            linked.is_covered_by_other_lint |= is_covered;
        }
    }

    rules_by_position.into_values()
}

/// Returns the attributes in the `by` of all links to a target.
fn compared_attributes<'a>(target: &LinkTarget<'a>) -> BTreeSet<&'a str> {
    let paths = target.links.iter().filter_map(|emitted| emitted.link.by.as_ref()).flatten();
    paths.map(|path| &*path.name).collect()
}

/// Checks whether another lint reports a link to `target` because its rules lack a block.
fn is_covered_by_other_lint(target: &LinkTarget<'_>, compared_attributes: &BTreeSet<&str>) -> bool {
    // `undeclared-identity` reports `by = target.id` if no rule for the target has an `identity`.
    if !compared_attributes.is_empty()
        && target.is_own
        && target.rules.iter().all(|(_, rule)| rule.identity.is_none())
    {
        return true;
    }

    // `unreachable-emission` reports a link without `match` if no rule for the target has an `endpoint`.
    target.links.iter().any(|emitted| target.is_unreachable(emitted.link))
}

fn has_both_blocks(rule: &RuleIndex) -> bool {
    rule.identity.is_some() && rule.has_endpoint
}

/// Returns the types of the blocks that a rule lacks, in the order in which the fix adds them.
fn missing_blocks(rule: &RuleIndex) -> Vec<&'static str> {
    let mut block_types = Vec::new();
    if rule.identity.is_none() {
        block_types.push("identity");
    }
    if !rule.has_endpoint {
        block_types.push("endpoint");
    }
    block_types
}

/// Creates the diagnostic for the rule `name`, which lacks one of the blocks or both.
fn undeclared_endpoint(
    name: &str,
    linked: &LinkedRule<'_>,
    context: &RootContext<'_>,
) -> Diagnostic {
    let missing = missing_blocks(linked.rule);
    let message =
        format!("rule `{name}` is the target of a link, but has no {}", listed(&missing, "or"));
    let help = format!("add {} with the attributes that identify it", listed(&missing, "and"));

    let Emitted { file: link_file, link, .. } = linked.first_link;
    let parsed = (context.parsed)(linked.file);

    Diagnostic::new(NAME, linked.rule.header, message)
        .with_subjects(&missing)
        .related_at(locate(link_file, link.header, linked.file, context.texts), "link to this rule")
        .help(help)
        .fix_if_any(
            parsed.document().and_then(|document| {
                fix::add_blocks(linked, &missing, document, context.providers)
            }),
        )
}
