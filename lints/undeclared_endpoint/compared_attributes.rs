//! Links that only compare attributes which are unknown while their target is being created, and are not endpoints.
//!
//! ```hcl
//! rule "balancer" {
//!   identity { attributes = ["arn"] }
//!   endpoint { attributes = ["dns_name"] } # a link with `by = target.arn` also needs `arn` here
//! }
//! ```

use super::NAME;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{Emitted, Key, Root, RuleIndex, SpannedName};
use crate::text::listed;
use foldhash::HashMap;
use smallvec::SmallVec;

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let providers = context.providers;

    // A rule that could not be parsed may have the endpoint.
    if !root.names_are_known() {
        return;
    }

    // Many links can share a target with many rules, which are only searched once for each `by`.
    let mut cache = HashMap::default();

    for Emitted { file, rule, link, to } in root.emitted() {
        let (Some(via), paths @ [first, ..]) = (&link.via, link.compared_paths()) else { continue };

        let attributes: SmallVec<[&str; 2]> = paths.iter().map(|path| &*path.name).collect();
        let found = cache.entry((to.id(), attributes)).or_insert_with_key(|(_, attributes)| {
            find_rule_without_endpoint(root, to, attributes, providers)
        });
        let Some((target_file, target)) = *found else { continue };

        // An endpoint only helps if `via` can be a bare reference to the compared attribute.
        if link.may_have_prefix
            || providers.describe(rule, &via.name).is_some_and(|path| path.is_read_only)
        {
            continue;
        }

        let diagnostic = not_an_endpoint(first, paths).related_at(
            locate(target_file, target.header, file, context.texts),
            "rule with other endpoints",
        );
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Returns the first rule for `to` that one of the `attributes` identifies, and in which all of them are read-only and
/// not endpoints.
fn find_rule_without_endpoint<'a>(
    root: &'a Root,
    to: &Key,
    attributes: &[&str],
    providers: &DialectProviders,
) -> Option<(FileId, &'a RuleIndex)> {
    root.rules_of(to).into_iter().find(|(_, rule)| {
        !rule.endpoints.is_empty()
            && rule.endpoints.iter().all(|endpoint| !attributes.contains(&&**endpoint))
            && attributes.iter().any(|attribute| rule.is_identified_by(attribute))
            && are_unknown_until_apply(rule, attributes, providers)
    })
}

fn are_unknown_until_apply(
    rule: &RuleIndex,
    attributes: &[&str],
    providers: &DialectProviders,
) -> bool {
    // A data source is usually read while planning, so its values are known.
    let resource = rule.matching.as_ref().filter(|matching| &*matching.kind == "resource");
    let Some(resource) = resource else { return false };

    if providers.may_lack_schema_for(&resource.of_type) {
        return attributes == ["id"];
    }

    let describe = |path: &str| providers.describe(rule, path);
    attributes.iter().all(|attribute| describe(attribute).is_some_and(|path| path.is_read_only))
        // An unknown endpoint may be a misspelling of the attribute.
        && rule.endpoints.iter().all(|endpoint| describe(endpoint).is_some())
}

fn not_an_endpoint(first: &SpannedName, paths: &[SpannedName]) -> Diagnostic {
    let names: Vec<&str> = paths.iter().map(|path| &*path.name).collect();
    let message = format!("the target's `endpoint` does not list {}", listed(&names, "or"));
    Diagnostic::new(NAME, first.span, message)
        .label("a reference to this attribute stays undecided while the target is being created")
        .help(format!("add {} to the `attributes` of that `endpoint`", listed(&names, "and")))
}
