//! The names of a dialect in its `presentation.json`.
//!
//! ```json
//! {
//!   "format_version": "1",
//!   "rules": { "subnet": "network/subnet" },
//!   "rule_labels": { "subnet": "Subnet" }
//! }
//! ```

use super::typing::SymbolKind;
use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
use crate::syntax::document::Document;

/// The sections of the file. Their keys are resource types, or names of the given kind.
pub(crate) const SECTIONS: [(&str, Option<SymbolKind>, Content); 6] = [
    ("resources", None, Content::Symbol),
    ("rules", Some(SymbolKind::Rule), Content::Symbol),
    ("concepts", Some(SymbolKind::Concept), Content::Symbol),
    ("resource_labels", None, Content::Label),
    ("rule_labels", Some(SymbolKind::Rule), Content::Label),
    ("concept_labels", Some(SymbolKind::Concept), Content::Label),
];

/// Values in a section.
#[derive(Clone, Copy)]
pub(crate) enum Content {
    /// A name such as `network/subnet`.
    Symbol,
    /// A text that is shown.
    Label,
}

/// Returns the keys that refer to rules and concepts.
pub(super) fn occurrences(document: Document<'_>) -> Vec<Occurrence> {
    let mut occurrences = Vec::new();
    for section in document.top_level().iter() {
        let Some((_, Some(kind), _)) = SECTIONS.iter().find(|(name, ..)| section.is(name)) else {
            continue;
        };

        for entry in section.items().iter() {
            let name = entry.name().into_owned();
            let symbol = Symbol {
                kind: kind.word(),
                type_name: None,
                name,
                owner: None,
                call_path: Vec::new(),
            };
            occurrences.push(Occurrence { symbol, name: entry.name_span(), role: Role::Reference });
        }
    }
    occurrences
}
