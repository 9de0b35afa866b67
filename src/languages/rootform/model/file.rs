//! Decoding of the top level of a file.

use super::File;
use super::bodies::BodyOwner;
use super::decoder::{CheckedBody, FileDecoder};
use super::syntax_errors::BrokenItems;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::typing::SymbolKind;
use crate::messages::syntax_error;
use crate::schema;
use crate::schema::match_body::{Fault, names};
use crate::syntax::document::{Block, BodyRef, Document, is_bodies};

/// Decodes `document` and reports all errors that can be found without other files.
///
/// `errors` are the diagnostics of the syntax check. Top-level blocks that contain a syntax error
/// are skipped and listed in [`File::broken`].
pub(crate) fn decode<'t>(
    document: Document<'t>,
    errors: &[Diagnostic],
    diagnostics: &mut Vec<Diagnostic>,
) -> File<'t> {
    FileDecoder::new(document, diagnostics).decode_file(errors)
}

impl<'t> FileDecoder<'_, 't> {
    fn decode_file(&mut self, syntax_errors: &[Diagnostic]) -> File<'t> {
        let first_diagnostic = self.diagnostics.len();
        let mut file = File::default();
        let broken_items = self.record_syntax_errors(syntax_errors, &mut file);

        if let BodyRef::Json(value) = self.document.root()
            && !is_bodies(value)
        {
            self.push(syntax_error::not_a_body(value.span, value.noun()));
            file.incomplete = true;
            return file;
        }

        let body = self.check_top_level(&broken_items);
        file.rules.reserve_exact(body.blocks("rule").count());
        for (declared, block) in &body.blocks {
            if !broken_items.touches(block.span) {
                self.add_block(declared, block, &mut file);
            }
        }
        for fault in &body.faults {
            if let Fault::UnknownAttribute(attribute) = fault
                && !self.document.is_json()
                && !broken_items.touches(attribute.span)
            {
                self.add_bare_attribute(attribute, &mut file);
            }
        }

        file.broken.append(&mut self.recovered_blocks);
        file.unread_reference = self.has_unread_reference;
        file.refused = self.report_excess_blocks(first_diagnostic);
        self.diagnostics[first_diagnostic..].sort_by_key(|diagnostic| diagnostic.span);
        file
    }

    /// Checks the top-level items against the grammar. Items with a syntax error are not reported again.
    fn check_top_level(&mut self, broken_items: &BrokenItems) -> CheckedBody<'t> {
        let root = self.document.root();
        let owner = BodyOwner::file(self.text());
        let body = self.check_body(root, self.structure.file, owner, |fault, diagnostic| {
            match fault {
                // The number of manifests is checked for the whole source root.
                Fault::TooManyBlocks { .. } => None,
                _ if broken_items.touches(diagnostic.span) => None,
                _ => Some(diagnostic),
            }
        });

        if !body.faults.is_empty() {
            let block_types = names(body.declared, true);
            self.recover_blocks(&body, &block_types);
        }
        body
    }

    /// Decodes a top-level block and adds it to `file`.
    fn add_block(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        file: &mut File<'t>,
    ) {
        match declared.block_type.as_ref() {
            "dialect" => file.dialects.push(self.decode_dialect(declared, block)),
            "policy_pack" => file.packs.push(self.decode_pack(declared, block)),
            "rule" => file.rules.push(self.decode_rule(declared, block)),
            "policy" => file.policies.push(self.decode_policy(declared, block)),
            block_type => {
                if let Some(kind) = SymbolKind::from_word(block_type) {
                    file.definitions.push(self.decode_definition(kind, declared, block));
                }
            }
        }
    }
}
