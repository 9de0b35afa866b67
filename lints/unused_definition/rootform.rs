//! Definitions that a Rootform source root never refers to.

use super::NAME;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::RootContext;
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::suggest::similar_name;
use foldhash::HashSet;

/// Maximum number of unknown symbols in a dialect whose unused definitions are reported.
const MAX_UNKNOWN_SYMBOLS: usize = 100;

pub(super) fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // Source that could not be parsed may refer to the definition.
    if !root.names_are_known() {
        return;
    }

    let own_references = root
        .references()
        .filter(|reference| root.names.may_be_own(reference.owner()))
        .map(|reference| (reference.kind, &*reference.name.name));
    // The label of a link, as in `relation "reads"`, uses that name too.
    let used_symbols: HashSet<_> = own_references.chain(root.introduced()).collect();
    let unknown_symbols: Vec<_> = used_symbols
        .iter()
        .copied()
        .filter(|(kind, name)| !root.names.may_define(*kind, name))
        .collect();

    // Comparing each definition with this many symbols would take quadratic time, and any of them may be misspelled.
    if unknown_symbols.len() > MAX_UNKNOWN_SYMBOLS {
        return;
    }

    for definition in root.definitions() {
        let kind = definition.kind;
        let name = &*definition.name.name;
        if used_symbols.contains(&(kind, name)) {
            continue;
        }

        // An unknown symbol with a similar name is probably a misspelling, which is reported instead.
        let is_misspelling = |&(unknown_kind, unknown_name): &(SymbolKind, &str)| {
            unknown_kind == kind && similar_name(unknown_name, &[name]).is_some()
        };
        if unknown_symbols.iter().any(is_misspelling) {
            continue;
        }

        let word = kind.word();
        let message = format!("unused {word} `{name}`");
        let help = match kind {
            SymbolKind::Concept => {
                format!("assign it to a rule with `as = concept.{name}`, or remove it")
            }
            _ => format!("use it in a rule with `as = {word}.{name}`, or remove it"),
        };
        let diagnostic = Diagnostic::new(NAME, definition.header, message).help(help);
        out.push(UnitDiagnostic::new(definition.file, diagnostic));
    }
}
