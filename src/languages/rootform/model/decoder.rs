//! The state that is shared while the blocks of one file are decoded.

use super::Broken;
use super::bodies::ExcessBlock;
use super::misplaced_items::EnclosingBody;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::grammar::{STRUCTURE, Structure};
use crate::languages::rootform::typing::Report;
use crate::schema::match_body::BodyContents;
use crate::syntax::document::Document;

/// The items of a body, after they were checked against the grammar of Rootform.
pub(super) type CheckedBody<'t> = BodyContents<'t, 'static>;

/// Converts a document to its model, and collects the diagnostics for it.
pub(super) struct FileDecoder<'a, 't> {
    pub(super) document: Document<'t>,
    pub(super) structure: &'static Structure,
    pub(super) diagnostics: &'a mut Vec<Diagnostic>,
    /// Blocks that are misspelled or written as attributes.
    pub(super) recovered_blocks: Vec<Broken<'t>>,
    /// Whether a reference may have been missed, such as in an attribute with a misspelled name.
    pub(super) has_unread_reference: bool,
    /// The bodies around the current body that contain misplaced items, from the outside in.
    pub(super) enclosing_bodies: Vec<EnclosingBody>,
    pub(super) excess_blocks: Vec<ExcessBlock>,
}

impl<'a, 't> FileDecoder<'a, 't> {
    pub(super) fn new(document: Document<'t>, diagnostics: &'a mut Vec<Diagnostic>) -> Self {
        Self {
            document,
            structure: &STRUCTURE,
            diagnostics,
            recovered_blocks: Vec::new(),
            has_unread_reference: false,
            enclosing_bodies: Vec::new(),
            excess_blocks: Vec::new(),
        }
    }

    pub(super) fn text(&self) -> &'t str {
        self.document.text()
    }

    /// Returns a [`Report`] for the file. Unlike [`Self::push`], it drops fixes that delete a comment.
    pub(super) fn report(&mut self) -> Report<'_> {
        Report { text: self.document.text(), diagnostics: self.diagnostics }
    }

    /// Runs `decode`, and tells whether it has reported anything.
    pub(super) fn track_validity<T>(
        &mut self,
        decode: impl FnOnce(&mut Self) -> T,
    ) -> DecodedPart<T> {
        let count_before = self.diagnostics.len();
        let value = decode(self);
        DecodedPart { value, is_invalid: self.diagnostics.len() > count_before }
    }

    #[cold]
    pub(super) fn push(&mut self, diagnostic: Diagnostic) {
        self.diagnostics.push(diagnostic);
    }
}

/// The result of [`FileDecoder::track_validity`].
pub(super) struct DecodedPart<T> {
    pub(super) value: T,
    /// Whether the source of `value` has a diagnostic, so that `value` may lack parts of it.
    pub(super) is_invalid: bool,
}

/// A lint with the error code that Rootform uses for it.
///
/// The same mistake can belong to different lints: a missing `match` block is an invalid rule in a
/// `rule`, and an invalid composition in a `member`.
#[derive(Clone, Copy)]
pub(super) struct LintCode {
    lint: &'static str,
    code: &'static str,
}

impl LintCode {
    pub(super) const fn new(lint: &'static str, code: &'static str) -> Self {
        Self { lint, code }
    }

    /// Assigns a diagnostic to this lint.
    pub(super) fn assign(self, diagnostic: Diagnostic) -> Diagnostic {
        diagnostic.under(self.lint, self.code)
    }
}
