//! Rootform links whose `via` has a different identifier than their target.
//!
//! ```hcl
//! to  = rf.concept.virtual-network
//! via = source.subnet_id # names a subnet
//!
//! via = source.topic_arn
//! match { by = target.name … } # a name is never equal to an ARN
//! ```

use super::identifiers::AwsIdentifier;
use super::{NAME, contradictions};
use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::link_names::last_name;
use crate::languages::rootform::root::{Emitted, Key, Root, SpannedName};
use crate::source::file_types::FileType;
use crate::text::listed;
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::collections::BTreeSet;

pub(super) fn check(
    root: &Root,
    providers: &DialectProviders,
    _: Texts<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    // A rule that could not be parsed may be the right target.
    if !root.names_are_known() {
        return;
    }

    // These links are already reported, together with the link that they contradict.
    let contradicting = LazyCell::new(|| {
        let found = contradictions::find_all(root);
        found.iter().map(|it| (it.link.file, it.link.via.span)).collect::<HashSet<_>>()
    });

    let mut targets = HashMap::default();
    for Emitted { file, rule, link, to } in root.emitted() {
        let (Some(matching), Some(via)) = (&rule.matching, &link.via) else { continue };
        if !matching.of_type.starts_with("aws_") {
            continue;
        }

        let expected = AwsIdentifier::for_argument(last_name(&via.name));
        let compared = match link.compared_paths() {
            [path] if link.is_exact && !link.may_have_prefix => Some(path),
            _ => None,
        };
        if expected.is_none() && compared.is_none_or(|path| &*path.name != "name") {
            continue;
        }

        let target = targets.entry(to.id()).or_insert_with(|| TargetRules::of(root, to));
        let wrong_type = expected.and_then(|expected| check_type(via, expected, target));
        let never_equal = || {
            let compared = compared.filter(|path| target.shared_identity.contains(&&*path.name))?;
            let needed = match (&*compared.name, expected) {
                ("arn", Some(expected)) => expected.attribute,
                ("name", None) if providers.describe(rule, &via.name)?.needs_arn => "arn",
                _ => return None,
            };
            Some(incomparable(via, compared, needed))
        };

        if let Some(diagnostic) = wrong_type.or_else(never_equal)
            && providers.describe(rule, &via.name).is_some()
            && !contradicting.contains(&(file, via.span))
        {
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

/// Returns the advice to suppress this lint for a link in a `file`.
pub(super) fn how_to_allow(file: FileId, texts: Texts<'_>) -> String {
    if FileType::of(&texts(file).path).is_json {
        format!("add `\"//\": \"rf-lint: allow({NAME})\"` to the link")
    } else {
        format!("add `# rf-lint: allow({NAME})` above the link")
    }
}

/// What the rules for the `to` of a link have in common.
struct TargetRules<'a> {
    /// Their types. Empty if one of them may also be found by the ID of another type.
    types: BTreeSet<&'a str>,
    /// Those of `arn` and `name` that identify all of them. Rootform may compare other rules by their own identity.
    shared_identity: Vec<&'static str>,
}

impl<'a> TargetRules<'a> {
    fn of(root: &'a Root, to: &Key) -> Self {
        let rules = root.rules_of(to);

        let types = rules.iter().map(|(_, rule)| {
            // `default_route_table_id` leads from a route table to its VPC.
            let identity = rule.identity.iter().flat_map(|(_, paths)| paths.iter().flatten());
            let has_other_id = identity.chain(&rule.endpoints).any(|path| path.ends_with("_id"));

            // A type that is not in the table, such as `aws_default_vpc`, can have the right ID.
            let type_name = &*rule.matching.as_ref()?.of_type;
            (!has_other_id && AwsIdentifier::exists_for_type(type_name)).then_some(type_name)
        });
        let identifies_all = |attribute: &&str| {
            !rules.is_empty() && rules.iter().all(|(_, rule)| rule.is_identified_by(attribute))
        };

        Self {
            types: types.collect::<Option<_>>().unwrap_or_default(),
            shared_identity: ["arn", "name"].into_iter().filter(identifies_all).collect(),
        }
    }
}

/// Reports a `via` that names a type of resource that no rule for the `target` matches.
fn check_type(
    via: &SpannedName,
    expected: &AwsIdentifier,
    target: &TargetRules<'_>,
) -> Option<Diagnostic> {
    if target.types.is_empty() || target.types.contains(expected.resource_type) {
        return None;
    }

    let types: Vec<&str> = target.types.iter().copied().collect();
    let message = format!(
        "`{}` names an `{}`, but the link's target is an {}",
        via.name,
        expected.resource_type,
        listed(&types, "or")
    );
    Some(
        Diagnostic::new(NAME, via.span, message)
            .help("change `to` or `via`, so that both are about the same resource"),
    )
}

/// Reports a `compared` attribute that is never equal to `via`, which has the `needed` attribute of the target.
fn incomparable(via: &SpannedName, compared: &SpannedName, needed: &str) -> Diagnostic {
    let message = format!(
        "`{}` has the `{needed}` of the target, which is never equal to its `{}`",
        via.name, compared.name
    );
    Diagnostic::new(NAME, compared.span, message).help(format!(
        "compare `target.{needed}`, and list `{needed}` in the target's `identity` and `endpoint`"
    ))
}
