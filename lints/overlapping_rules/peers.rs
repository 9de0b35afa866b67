//! Rules of two dialects that match the same resources of one provider.

use super::{CODE, MAX_COMPARED, NAME};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::evidence::ProviderBinding;
use crate::languages::rootform::passes::{Peer, RootContext};
use crate::languages::rootform::root::{Matched, Root, RuleRef};
use crate::messages::unknown_match_type::is_impossible;
use crate::semantic::condition::{Cases, implies};
use foldhash::HashMap;

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    (context.visit_peers)(&mut |peer| compare_with_peer(root, peer, out));
}

/// Reports each rule of `root` that overlaps with a rule of another dialect.
fn compare_with_peer(root: &Root, peer: &Peer<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some(peer_name) = &peer.root.names.owner else { return };

    let mut peer_rules: HashMap<_, Vec<RuleRef<'_>>> = HashMap::default();
    for rule in peer.root.rules() {
        let Matched { kind, of_type, .. } = rule.matching;
        if !is_impossible(of_type) {
            peer_rules.entry((kind, of_type)).or_default().push(rule);
        }
    }

    for rule in root.rules() {
        let Matched { kind, of_type, .. } = rule.matching;
        let Some(rules_for_type) = peer_rules.get(&(kind, of_type)) else { continue };

        let mut candidates = rules_for_type.iter().take(MAX_COMPARED);
        let overlapping =
            candidates.find(|candidate| can_both_match(rule.matching, candidate.matching));
        let Some(peer_rule) = overlapping else { continue };
        if !share_provider(of_type, root, peer.root) {
            continue;
        }

        let other_name = format!("{peer_name}.rule.{}", peer_rule.name.name);
        let message = format!("rule `{}` also matches resources of `{other_name}`", rule.name.name);
        let diagnostic = Diagnostic::new(NAME, rule.header, message)
            .code(CODE)
            .with_subjects([other_name])
            .related_in((peer.texts)(peer_rule.file), peer_rule.header, "other rule")
            .help("change `where` or remove one rule, unless the dialects are never used together");
        out.push(UnitDiagnostic::new(rule.file, diagnostic));
    }
}

/// Checks whether the conditions of two rules for one type can both be true.
fn can_both_match(ours: &Matched, theirs: &Matched) -> bool {
    // A rule without `where` matches all resources of the type.
    let Some(our_condition) = ours.condition() else { return true };
    let Some(their_condition) = theirs.condition() else { return true };

    ours.test == theirs.test
        || implies(&our_condition.expr, &their_condition.expr)
        || implies(&their_condition.expr, &our_condition.expr)
        || Cases::of(&our_condition.expr).overlaps(&Cases::of(&their_condition.expr))
}

/// Checks whether a type may belong to the same provider in two dialects.
pub(super) fn share_provider(type_name: &str, root: &Root, peer: &Root) -> bool {
    providers_of(type_name, root)
        .any(|ours| providers_of(type_name, peer).any(|theirs| ours.address == theirs.address))
}

/// Returns the providers of a dialect that a type may belong to. If no provider owns the type, that is any of them.
fn providers_of<'a>(
    type_name: &'a str,
    root: &'a Root,
) -> impl Iterator<Item = &'a ProviderBinding> {
    let has_owner = root.bindings().iter().any(|binding| binding.owns(type_name));
    root.bindings().iter().filter(move |binding| !has_owner || binding.owns(type_name))
}
