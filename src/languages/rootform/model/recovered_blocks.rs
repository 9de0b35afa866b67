//! Recovery of blocks with a misspelled type or without a body.
//!
//! ```hcl
//! concpt "queue" {}
//! ```
//!
//! The names that such blocks probably define are recorded, so that references to these names are
//! not reported as unknown.

use super::Broken;
use super::decoder::{CheckedBody, FileDecoder};
use crate::schema::match_body::Fault;
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, Item, json};
use std::borrow::Cow;

impl<'t> FileDecoder<'_, 't> {
    /// Records the invalid items of `body` that were probably meant as blocks of these types.
    pub(super) fn recover_blocks(&mut self, body: &CheckedBody<'t>, block_types: &[&'static str]) {
        for fault in &body.faults {
            let Some(block) = IntendedBlock::from_fault(fault, self.text()) else { continue };

            let intended_types = intended_types(&block.name.text, block_types);
            for &block_type in &intended_types {
                self.record_block(&block, Cow::Borrowed(block_type));
            }

            // A block that is not similar to any type may be meant as any type, so it keeps its own.
            if intended_types.is_empty() && matches!(fault, Fault::UnknownBlock(_)) {
                self.record_block(&block, block.name.text.clone());
            }
        }
    }

    /// Records `block` as a block of this type, once for each label that it may have.
    fn record_block(&mut self, block: &IntendedBlock<'_, 't>, block_type: Cow<'t, str>) {
        let block_type = Name { text: block_type, span: block.name.span };
        let with_label = |label| Broken { block_type: block_type.clone(), label, span: block.span };

        let labels = block.possible_labels(self.text());
        if labels.is_empty() {
            self.recovered_blocks.push(with_label(None));
        }
        for label in labels {
            self.recovered_blocks.push(with_label(Some(label)));
        }

        if let Some(body) = block.body {
            self.record_nested_blocks(body);
        }
    }

    /// Records the labeled blocks at any depth of `body`, because emissions define names too.
    fn record_nested_blocks(&mut self, body: BodyRef<'t>) {
        let schema = &self.structure.schema;
        let top_level = schema.body(self.structure.file);

        let mut pending = vec![body];
        while let Some(body) = pending.pop() {
            for item in self.document.items(body, schema, top_level) {
                let Item::Block(block) = item else { continue };
                pending.push(block.body);

                let Some(declared) = top_level.block(&block.block_type.text) else { continue };
                let Some(label) = block.labels.first() else { continue };
                let text = Cow::Borrowed(declared.block_type.as_ref());
                self.recovered_blocks.push(Broken {
                    block_type: Name { text, span: block.block_type.span },
                    label: Some(label.clone()),
                    span: block.span,
                });
            }
        }
    }
}

/// Returns the `block_types` that `name` may mean. A misspelled name can be similar to several types.
fn intended_types(name: &str, block_types: &[&'static str]) -> Vec<&'static str> {
    if let Some(&exact) = block_types.iter().find(|&&block_type| block_type == name) {
        return vec![exact];
    }

    let is_similar = |block_type: &&str| similar_name(name, &[block_type]).is_some();
    block_types.iter().copied().filter(is_similar).collect()
}

/// An invalid item that was probably meant as a block.
struct IntendedBlock<'f, 't> {
    /// The type of the block, or the name of the attribute.
    name: &'f Name<'t>,
    labels: &'f [Name<'t>],
    span: Span,
    body: Option<BodyRef<'t>>,
}

impl<'f, 't> IntendedBlock<'f, 't> {
    fn from_fault(fault: &'f Fault<'t, 'static>, text: &str) -> Option<Self> {
        match fault {
            Fault::UnknownBlock(block) => {
                Some(Self { body: Some(block.body), ..Self::without_body(block) })
            }
            Fault::NotABody(block) => Some(Self::without_body(block)),
            Fault::WrongLabels(block, _) if block.is_bare(text) => Some(Self::without_body(block)),
            Fault::UnknownAttribute(attribute) | Fault::NotAnAttribute(attribute, _) => {
                Some(Self { name: &attribute.name, labels: &[], span: attribute.span, body: None })
            }
            _ => None,
        }
    }

    fn without_body(block: &'f Block<'t>) -> Self {
        Self { name: &block.block_type, labels: &block.labels, span: block.span, body: None }
    }

    /// Returns the names that may be the first label of the block.
    fn possible_labels(&self, text: &'t str) -> Vec<Name<'t>> {
        if let Some(label) = self.labels.first() {
            return vec![label.clone()];
        }

        // In JSON, the labels of an unknown block cannot be distinguished from its contents.
        let Some(BodyRef::Json(body)) = self.body else { return Vec::new() };
        json::properties(body)
            .map(|property| Name { text: property.name.value(text), span: property.name.span })
            .collect()
    }
}
