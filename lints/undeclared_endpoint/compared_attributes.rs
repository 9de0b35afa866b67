//! Links that only compare attributes which are unknown while their target is being created, and are not endpoints.
//!
//! ```hcl
//! rule "balancer" {
//!   identity { attributes = ["arn"] }
//!   endpoint { attributes = ["dns_name"] } # a link with `by = target.arn` also needs `arn` here
//! }
//! ```

use super::NAME;
use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::locate;
use crate::languages::rootform::root::{Emitted, Key, Root, RuleIndex, SpannedName};
use crate::text::listed;
use foldhash::HashMap;

pub(super) fn check(
    root: &Root,
    providers: &DialectProviders,
    texts: Texts<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    // A rule that could not be parsed may have the endpoint.
    if !root.names_are_known() {
        return;
    }

    // Many links can share a target with many rules, which are only searched once for each attribute.
    let mut cache = HashMap::default();

    for Emitted { file, rule, link, to } in root.emitted() {
        let (Some(via), paths @ [first, ..]) = (&link.via, link.compared_paths()) else { continue };

        let rules: Option<Vec<_>> = paths
            .iter()
            .map(|path| {
                *cache
                    .entry((to.id(), &*path.name))
                    .or_insert_with(|| find_rule_without_endpoint(root, to, &path.name, providers))
            })
            .collect();
        let Some(&[(target_file, target), ..]) = rules.as_deref() else { continue };

        // An endpoint only helps if `via` can be a bare reference to the compared attribute.
        if link.may_have_prefix
            || providers.describe(rule, &via.name).is_some_and(|path| path.is_read_only)
        {
            continue;
        }

        let diagnostic = not_an_endpoint(first, paths).related_at(
            locate(target_file, target.header, file, texts),
            "rule with other endpoints",
        );
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Returns the first rule for `to` that `attribute` identifies, if it is read-only and not an endpoint in all of them.
fn find_rule_without_endpoint<'a>(
    root: &'a Root,
    to: &Key,
    attribute: &str,
    providers: &DialectProviders,
) -> Option<(FileId, &'a RuleIndex)> {
    let lacks_endpoint = |rule: &RuleIndex| {
        !rule.endpoints.is_empty()
            && rule.endpoints.iter().all(|endpoint| **endpoint != *attribute)
            // A data source is usually read while planning, so its values are known.
            && rule.matching.as_ref().is_some_and(|matching| &*matching.kind == "resource")
            && providers.describe(rule, attribute).is_some_and(|path| path.is_read_only)
            // An unknown endpoint may be a misspelling of the attribute.
            && rule.endpoints.iter().all(|endpoint| providers.describe(rule, endpoint).is_some())
    };

    let rules = root.rules_of(to);
    if !rules.iter().all(|(_, rule)| lacks_endpoint(rule)) {
        return None;
    }
    rules.into_iter().find(|(_, rule)| rule.is_identified_by(attribute))
}

fn not_an_endpoint(first: &SpannedName, paths: &[SpannedName]) -> Diagnostic {
    let names: Vec<&str> = paths.iter().map(|path| &*path.name).collect();
    let message = format!("the target's `endpoint` does not list {}", listed(&names, "or"));
    Diagnostic::new(NAME, first.span, message)
        .label("a reference to this attribute stays undecided while the target is being created")
        .help(format!("add {} to the `attributes` of that `endpoint`", listed(&names, "and")))
}
