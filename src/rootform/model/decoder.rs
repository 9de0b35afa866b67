//! The state that the decoders of all blocks of one file share.

use super::bodies::ExcessBlock;
use super::misplaced_items::Enclosing;
use super::{Broken, EmissionKeywords};
use crate::diagnostic::Diagnostic;
use crate::rootform::grammar::{STRUCTURE, Structure};
use crate::rootform::typing::Report;
use crate::syntax::document::Document;

pub(super) struct Decoder<'a, 't> {
    pub(super) document: Document<'t>,
    pub(super) structure: &'static Structure,
    pub(super) diagnostics: &'a mut Vec<Diagnostic>,
    /// Blocks that are misspelled or written as attributes.
    pub(super) misread: Vec<Broken<'t>>,
    /// Whether a reference may have been missed, such as in an attribute with a misspelled name.
    pub(super) unread_reference: bool,
    pub(super) keywords: EmissionKeywords<'t>,
    /// Enclosing bodies that contain misplaced items.
    pub(super) enclosing: Vec<Enclosing>,
    pub(super) excess_blocks: Vec<ExcessBlock>,
}

impl<'a, 't> Decoder<'a, 't> {
    pub(super) fn new(document: Document<'t>, diagnostics: &'a mut Vec<Diagnostic>) -> Self {
        Self {
            document,
            structure: &STRUCTURE,
            diagnostics,
            misread: Vec::new(),
            unread_reference: false,
            keywords: EmissionKeywords::default(),
            enclosing: Vec::new(),
            excess_blocks: Vec::new(),
        }
    }

    pub(super) fn text(&self) -> &'t str {
        self.document.text()
    }

    pub(super) fn report(&mut self) -> Report<'_> {
        Report { text: self.document.text(), diagnostics: self.diagnostics }
    }

    #[cold]
    pub(super) fn push(&mut self, diagnostic: Diagnostic) {
        self.diagnostics.push(diagnostic);
    }
}
