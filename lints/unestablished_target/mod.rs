//! `unestablished-target`: a link to a concept that no rule assigns.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Emitted, Root};
use crate::rootform::typing::SymbolKind;
use crate::suggest::similar_name;

declare_lint! {
    name: "unestablished-target",
    group: Suspicious,
    summary: "link to a concept that no rule assigns",
    languages: [Rootform],
    passes: [RootPass(check)],
}

fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    // A rule that could not be parsed may assign the concept.
    if !root.is_whole() {
        return;
    }
    let defined: Vec<_> = root.definitions().filter(|d| d.kind == SymbolKind::Concept).collect();
    for Emitted { file, to: key, .. } in root.emitted() {
        let name = &*key.name.name;
        if key.kind != SymbolKind::Concept
            || !root.names.is_own(key.owner())
            || root.may_establish(name)
            || !defined.iter().any(|definition| *definition.name.name == *name)
            || misspelled(root, name)
        {
            continue;
        }
        let message = format!("no rule assigns the concept `{name}`");
        let help = format!("add `as = concept.{name}` to a rule, or link to another concept");
        out.push(FileDiagnostic {
            file,
            diagnostic: Diagnostic::new(NAME, key.span, message).help(help),
        });
    }
}

/// Checks whether a rule refers to an unknown concept whose name is similar to `name`.
fn misspelled(root: &Root, name: &str) -> bool {
    root.references().any(|key| {
        key.kind == SymbolKind::Concept
            && root.names.is_own(key.owner())
            && !root.names.may_define(key.kind, &key.name.name)
            && similar_name(&key.name.name, &[name]).is_some()
    })
}
