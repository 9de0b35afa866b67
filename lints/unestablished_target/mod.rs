//! `unestablished-target`: a link to a concept that no rule assigns.
//!
//! ```hcl
//! concept "queue" {}
//!
//! rule "worker" {
//!   contribution {
//!     to = concept.queue # no rule has `as = concept.queue`
//!   }
//! }
//! ```

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{Emitted, Key, Root};
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use crate::suggest::similar_name;

declare_lint! {
    name: "unestablished-target",
    group: Suspicious,
    summary: "link to a concept that no rule assigns",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // A rule that could not be parsed may assign the concept.
    if !root.is_whole() {
        return;
    }

    let concepts: Vec<_> =
        root.definitions().filter(|definition| definition.kind == SymbolKind::Concept).collect();

    for Emitted { file, to: target, .. } in root.emitted() {
        let name = &*target.name.name;
        if !is_own_concept(target, root) || root.may_establish(name) {
            continue;
        }

        // `unknown-symbol` reports a concept that is not defined, and a typo such as `as = concept.qeue`.
        let is_defined = concepts.iter().any(|concept| *concept.name.name == *name);
        if !is_defined || has_misspelled_reference(name, root) {
            continue;
        }

        let message = format!("no rule assigns the concept `{name}`");
        let help = format!("add `as = concept.{name}` to a rule, or link to another concept");
        let diagnostic = Diagnostic::new(NAME, target.span, message).help(help);
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}

/// Checks whether a reference is to a concept of the dialect that contains it.
fn is_own_concept(reference: &Key, root: &Root) -> bool {
    reference.kind == SymbolKind::Concept && root.names.is_own(reference.owner())
}

/// Checks whether a rule refers to an unknown concept whose name is similar to `concept`.
fn has_misspelled_reference(concept: &str, root: &Root) -> bool {
    root.references().any(|reference| {
        let name = &reference.name.name;
        is_own_concept(reference, root)
            && !root.names.may_define(SymbolKind::Concept, name)
            && similar_name(name, &[concept]).is_some()
    })
}
