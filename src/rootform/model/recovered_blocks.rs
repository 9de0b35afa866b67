//! Recovery of blocks with a misspelled type or without a body.
//!
//! The names that they probably define are recorded, so that references to them are not reported as
//! unknown.

use super::Broken;
use super::decoder::Decoder;
use crate::schema::match_body::{BodyContents, Fault};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Block, BodyRef, Item};
use crate::syntax::json::JsonString;
use std::borrow::Cow;

/// Item that was probably meant as a block.
struct IntendedBlock<'f, 't> {
    name: &'f Name<'t>,
    labels: &'f [Name<'t>],
    span: Span,
    /// Body, if there is one.
    body: Option<BodyRef<'t>>,
}

fn without_body<'f, 't>(block: &'f Block<'t>) -> IntendedBlock<'f, 't> {
    let name = &block.block_type;
    let labels = &block.labels[..];
    IntendedBlock { name, labels, span: block.span, body: None }
}

fn intended_block<'f, 't>(
    text: &str,
    fault: &'f Fault<'t, 'static>,
) -> Option<IntendedBlock<'f, 't>> {
    Some(match fault {
        Fault::UnknownBlock(block) => {
            IntendedBlock { body: Some(block.body), ..without_body(block) }
        }
        Fault::NotABody(block) => without_body(block),
        Fault::WrongLabels(block, _) if block.is_bare(text) => without_body(block),
        Fault::UnknownAttribute(attribute) | Fault::NotAnAttribute(attribute, _) => {
            IntendedBlock { name: &attribute.name, labels: &[], span: attribute.span, body: None }
        }
        _ => return None,
    })
}

impl<'t> Decoder<'_, 't> {
    /// Records invalid items that were probably meant as blocks of one of `types`, because other
    /// files may refer to the names that they define.
    pub(super) fn record_misread(
        &mut self,
        found: &BodyContents<'t, 'static>,
        types: &[&'static str],
    ) {
        for fault in &found.faults {
            let Some(block) = intended_block(self.text(), fault) else { continue };

            // A misspelled word can be similar to several block types. Record it for each of them.
            let written = &*block.name.text;
            let is_meant = |known: &&'static str| {
                if types.contains(&written) {
                    *known == written
                } else {
                    similar_name(written, &[*known]).is_some()
                }
            };
            let known: Vec<_> = types.iter().copied().filter(is_meant).collect();
            for &known in &known {
                self.record_block(&block, Cow::Borrowed(known));
            }

            // An unknown word that is not similar to any block type may be meant as any of them.
            if known.is_empty() && matches!(fault, Fault::UnknownBlock(_)) {
                self.record_block(&block, block.name.text.clone());
            }
        }
    }

    fn record_block(&mut self, block: &IntendedBlock<'_, 't>, block_type: Cow<'t, str>) {
        let block_type = Name { text: block_type, span: block.name.span };
        let text = self.text();
        let mut labels: Vec<_> = block.labels.iter().take(1).cloned().collect();
        if let (true, Some(BodyRef::Json(value))) = (labels.is_empty(), block.body) {
            // In JSON, the labels of an unknown block cannot be distinguished from its contents.
            let elements = value.as_array().unwrap_or(std::slice::from_ref(value));
            let properties = elements.iter().filter_map(|element| element.as_object()).flatten();
            let label = |name: &JsonString| Name { text: name.value(text), span: name.span };
            labels.extend(properties.map(|property| label(&property.name)));
        }

        let broken = |label| Broken { block_type: block_type.clone(), label, span: block.span };
        if labels.is_empty() {
            self.misread.push(broken(None));
        }
        self.misread.extend(labels.into_iter().map(Some).map(broken));

        self.record_nested(block);
    }

    /// Records the labeled blocks inside `block`, because emissions define names too.
    fn record_nested(&mut self, block: &IntendedBlock<'_, 't>) {
        let schema = &self.structure.schema;
        let file = schema.body(self.structure.file);
        let mut left: Vec<_> = block.body.into_iter().collect();
        while let Some(body) = left.pop() {
            for item in self.document.items(body, schema, file) {
                let Item::Block(block) = item else { continue };
                left.push(block.body);
                if let Some(declared) = file.block(&block.block_type.text)
                    && let Some(label) = block.labels.first()
                {
                    let text = Cow::Borrowed(declared.block_type.as_ref());
                    let block_type = Name { text, span: block.block_type.span };
                    let label = Some(label.clone());
                    self.misread.push(Broken { block_type, label, span: block.span });
                }
            }
        }
    }
}
