//! Validation of block labels.

use super::decoder::FileDecoder;
use crate::messages::invalid_label;
use crate::rootform::value::{MAX_NAME, identifier_fault};
use crate::span::Name;
use crate::syntax::document::Block;
use crate::text::to_identifier;

impl<'t> FileDecoder<'_, 't> {
    /// Returns the label of a block, or reports it if it is not an identifier.
    pub(super) fn decode_label(&mut self, block: &Block<'t>) -> Option<Name<'t>> {
        // A wrong number of labels is reported with the enclosing body.
        let [label] = block.labels.as_slice() else { return None };

        if label.text.len() > MAX_NAME {
            self.push(invalid_label::too_long(label, MAX_NAME));
            return None;
        }
        if let Some(reason) = identifier_fault(&label.text) {
            let identifier = to_identifier(&label.text);
            self.push(invalid_label::not_an_identifier(label, reason, identifier.as_deref()));
            return None;
        }
        Some(label.clone())
    }
}
