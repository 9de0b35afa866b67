//! Rules of two dialects that match the same resources of one provider.

use super::{CODE, MAX_COMPARED, NAME};
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::messages::unknown_match_type::is_impossible;
use crate::rootform::condition::{Cases, implies};
use crate::rootform::evidence::ProviderBinding;
use crate::rootform::passes::{Peer, RootContext};
use crate::rootform::root::{Matched, Root, RuleRef};
use foldhash::HashMap;

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    (context.visit_peers)(&mut |peer| compare(root, peer, out));
}

fn compare(root: &Root, peer: &Peer<'_>, out: &mut Vec<FileDiagnostic>) {
    let Some(owner) = &peer.root.names.owner else { return };
    let mut by_type: HashMap<_, Vec<RuleRef<'_>>> = HashMap::default();
    for rule in peer.root.rules().filter(|rule| !is_impossible(&rule.matching.of_type)) {
        by_type.entry((&rule.matching.kind, &rule.matching.of_type)).or_default().push(rule);
    }
    for rule in root.rules() {
        let Matched { kind, of_type, .. } = rule.matching;
        let mut others = by_type.get(&(kind, of_type)).into_iter().flatten().take(MAX_COMPARED);
        if let Some(other) = others.find(|other| overlap(rule.matching, other.matching))
            && providers_of(of_type, root).any(|own| {
                providers_of(of_type, peer.root).any(|theirs| own.address == theirs.address)
            })
        {
            let name = &rule.name.name;
            let other_name = format!("{owner}.rule.{}", other.name.name);
            let message = format!("rule `{name}` also matches resources of `{other_name}`");
            let diagnostic = Diagnostic::new(NAME, rule.header, message)
                .code(CODE)
                .related_in((peer.texts)(other.file), other.header, "other rule")
                .help("change `where` or remove one rule, unless the dialects are never used together");
            out.push(FileDiagnostic { file: rule.file, diagnostic });
        }
    }
}

/// Checks whether the conditions of two rules for one type can both be true.
fn overlap(own: &Matched, other: &Matched) -> bool {
    let (Some(first), Some(second)) = (own.condition(), other.condition()) else { return true };
    own.test == other.test
        || implies(&first.expr, &second.expr)
        || implies(&second.expr, &first.expr)
        || Cases::of(&first.expr).overlaps(&Cases::of(&second.expr))
}

/// Returns the providers of a dialect that a type may belong to.
fn providers_of<'a>(of_type: &'a str, root: &'a Root) -> impl Iterator<Item = &'a ProviderBinding> {
    let has_owner = root.bindings().iter().any(|binding| binding.owns(of_type));
    root.bindings().iter().filter(move |binding| !has_owner || binding.owns(of_type))
}
