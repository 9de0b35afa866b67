//! Validation of block labels.

use super::decoder::FileDecoder;
use crate::diagnostic::edit::Edit;
use crate::languages::rootform::builtins;
use crate::languages::rootform::typing::{SymbolKind, is_reference};
use crate::languages::rootform::value::{MAX_NAME, identifier_fault};
use crate::messages::invalid_label;
use crate::span::Name;
use crate::syntax::document::Block;
use crate::syntax::edit::Position;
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
            // `rf-context-network` would be a new name, and not the symbol that `rf.context.network` refers to.
            let identifier =
                to_identifier(&label.text).filter(|_| !looks_like_reference(&label.text));
            self.push(invalid_label::not_an_identifier(label, reason, identifier.as_deref()));
            return None;
        }
        Some(label.clone())
    }

    /// Like [`Self::decode_label`], for a link. A reference in place of its label belongs into `as`:
    ///
    /// ```hcl
    /// context "rf.context.network" {
    /// ```
    pub(super) fn decode_label_of_link(
        &mut self,
        block: &Block<'t>,
        has_as: bool,
    ) -> Option<Name<'t>> {
        let first_diagnostic = self.diagnostics.len();
        let name = self.decode_label(block);

        if let [label] = block.labels.as_slice()
            && !has_as
            && label.text.rsplit('.').nth(1) == Some(&block.block_type.text)
            && is_reference(&label.text)
        {
            let edits = self.move_label_to_as(block, &label.text);
            if let Some(diagnostic) = self.diagnostics.get_mut(first_diagnostic) {
                *diagnostic = invalid_label::as_reference(diagnostic.clone(), &label.text)
                    .fix_from_help(edits);
            }
        }
        name
    }

    /// Returns the edits that remove the label of a block, and set `as` in its first line.
    fn move_label_to_as(&self, block: &Block<'t>, reference: &str) -> Option<Vec<Edit>> {
        let mut edits = Vec::from(self.remove_labels(block)?);
        edits.extend(
            self.document.edit(block.span).insert(format!("as = {reference}"), Position::First)?,
        );
        Some(edits)
    }
}

/// Checks for a label such as `rf.context.network` or `concept.queue`.
fn looks_like_reference(label: &str) -> bool {
    let Some((qualifiers, _name)) = label.rsplit_once('.') else { return false };
    qualifiers
        .split('.')
        .any(|part| part == builtins::OWNER || SymbolKind::from_word(part).is_some())
}
