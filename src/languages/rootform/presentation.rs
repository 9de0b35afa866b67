//! The names of a dialect in its `presentation.json`.
//!
//! ```json
//! {
//!   "format_version": "1",
//!   "rules": { "subnet": "network/subnet" },
//!   "rule_labels": { "subnet": "Subnet" }
//! }
//! ```

use super::evidence::type_kind;
use super::typing::SymbolKind;
use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
use crate::providers::DefinitionKind;
use crate::span::Span;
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

/// A key such as `resource/aws_subnet` or `data/aws_ami`.
pub(super) struct TypeKey {
    pub(super) section: &'static str,
    pub(super) kind: DefinitionKind,
    pub(super) name: String,
    /// The span of the key, without its quotes.
    pub(super) span: Span,
}

/// Returns the keys that refer to resource types and data sources.
pub(super) fn type_keys(document: Document<'_>) -> Vec<TypeKey> {
    let mut keys = Vec::new();
    for items in document.top_level().iter() {
        let Some(&(section, None, _)) = SECTIONS.iter().find(|(name, ..)| items.is(name)) else {
            continue;
        };

        for entry in items.items().iter() {
            let key = entry.name();
            if let Some((block, name)) = key.split_once('/')
                && let Some(kind) = type_kind(Some(block))
            {
                keys.push(TypeKey {
                    section,
                    kind,
                    name: name.to_owned(),
                    span: entry.name_span(),
                });
            }
        }
    }
    keys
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
