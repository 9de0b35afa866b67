//! Decoding of top-level `concept`, `context` and `relation` blocks.
//!
//! ```hcl
//! concept "queue" {
//!   description = "A queue of messages."
//! }
//! ```

use super::Definition;
use super::decoder::FileDecoder;
use crate::languages::rootform::typing::{Static, SymbolKind};
use crate::languages::rootform::value::MAX_TEXT;
use crate::messages::invalid_definition;
use crate::schema;
use crate::schema::match_body::Fault;
use crate::syntax::document::Block;

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_definition(
        &mut self,
        kind: SymbolKind,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Definition<'t> {
        let name = self.decode_label(block);

        // Concepts had a `kind` in early versions of the language.
        let mut legacy_kinds = Vec::new();
        let body = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::UnknownAttribute(attribute)
                if kind == SymbolKind::Concept && attribute.name.text == "kind" =>
            {
                legacy_kinds.push(attribute.clone());
                None
            }
            _ => Some(diagnostic),
        });
        for attribute in &legacy_kinds {
            self.push(self.legacy_kind(attribute));
        }

        let description = self.string_field(&body, "description");
        if let Some(description) = &description {
            self.check_description_length(kind, &description.value);
        }

        Definition { kind, header: block.header, span: block.span, name, description }
    }

    pub(super) fn check_description_length(&mut self, kind: SymbolKind, description: &Static<'t>) {
        let length = description.value.len();
        if length <= MAX_TEXT {
            return;
        }

        let code = match kind {
            SymbolKind::Context => "CONTEXT_INVALID",
            SymbolKind::Relation => "RELATION_INVALID",
            SymbolKind::Concept | SymbolKind::Rule => "CONCEPT_INVALID",
        };
        self.push(invalid_definition::long_description(description.span, code, length, MAX_TEXT));
    }
}
