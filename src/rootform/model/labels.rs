//! Validation of block labels.

use super::decoder::Decoder;
use crate::messages::invalid_label;
use crate::rootform::value::{MAX_NAME, identifier_fault};
use crate::span::Name;
use crate::syntax::document::Block;
use crate::text::to_identifier;

impl<'t> Decoder<'_, 't> {
    /// Returns the label of a block, or reports it if it is not an identifier.
    pub(super) fn label(&mut self, block: &Block<'t>) -> Option<Name<'t>> {
        let [label] = block.labels.as_slice() else { return None };
        let diagnostic = if label.text.len() > MAX_NAME {
            invalid_label::too_long(label, MAX_NAME)
        } else {
            let Some(reason) = identifier_fault(&label.text) else { return Some(label.clone()) };
            let identifier = to_identifier(&label.text);
            invalid_label::not_an_identifier(label, reason, identifier.as_deref())
        };
        self.push(diagnostic);
        None
    }
}
