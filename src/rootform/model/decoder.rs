//! Shared state of the decoder, and checks of bodies against the schema.

use super::misplaced_items::Enclosing;
use super::{Broken, EmissionKeywords};
use crate::diagnostic::Diagnostic;
use crate::edit::Edit;
use crate::messages::{missing_attribute, unknown_attribute};
use crate::rootform::grammar::{STRUCTURE, Structure};
use crate::rootform::typing::Report;
use crate::schema::Labels;
use crate::schema::match_body::{BodyContents, Fault, FaultContext, check};
use crate::schema::{self, BodyId};
use crate::span::{Areas, Span};
use crate::syntax::document::{Block, BodyRef, Document};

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
    /// Blocks that exceed the maximum number of their type, each with its diagnostic.
    pub(super) refused: Vec<(Span, Option<Diagnostic>)>,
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
            refused: Vec::new(),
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

    /// Checks a body against its schema and returns its contents. `adapt` can change or drop each
    /// diagnostic.
    pub(super) fn body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        (block_type, header, span): (Option<&str>, Span, Span),
        mut adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> BodyContents<'t, 'static> {
        let schema = &self.structure.schema;
        let mut found = check(self.document, body, schema, id);
        let intended = self.match_missing_items(&mut found, span);
        if !found.faults.is_empty() {
            self.report_faults(&found, &intended, (block_type, header), &mut adapt);
        }
        found
    }

    /// Reports the faults of a body. `intended` are the missing names that unknown ones stand for.
    #[cold]
    fn report_faults(
        &mut self,
        found: &BodyContents<'t, 'static>,
        intended: &[(Span, &str)],
        (block_type, header): (Option<&str>, Span),
        adapt: &mut dyn FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) {
        let schema = &self.structure.schema;
        let quoted = self.document.is_json();
        let full = found.taken_names();
        let place =
            FaultContext { block_type, header, body: found.declared, schema, full: &full, quoted };

        // Duplicate attributes are reported by the syntax check.
        let is_reported = |fault: &&Fault| !matches!(fault, Fault::DuplicateAttribute { .. });
        for fault in found.faults.iter().filter(is_reported) {
            let mut diagnostic = fault.diagnostic(place);
            let unknown = fault.unknown_name().map(|(name, _)| name.span);
            if let Some((_, intended)) = intended.iter().find(|(place, _)| Some(*place) == unknown)
            {
                diagnostic = diagnostic.help(unknown_attribute::help_for_missing(intended));
            }

            if let (Fault::MissingAttribute(declared), Some(block_type)) = (fault, block_type) {
                let help = missing_attribute::rootform_help(block_type, &declared.name, quoted);
                diagnostic.help = help.or(diagnostic.help);
            }

            if let Fault::WrongLabels(block, declared) = fault
                && declared.labels == Labels::Exactly(0)
                && !quoted
            {
                let labels = Span { start: block.block_type.span.end, end: block.header.end };
                let has_comment = self.text()[labels.range()].contains("/*");
                diagnostic =
                    diagnostic.fix_from_help((!has_comment).then(|| [Edit::delete(labels)]));
            }

            let diagnostic = adapt(fault, diagnostic);
            if let Fault::TooManyBlocks { again, .. } = fault {
                self.refused.push((again.header.to(again.span), diagnostic));
            } else {
                self.diagnostics.extend(diagnostic);
            }
        }
    }

    /// Reports the blocks that exceed the maximum number of their type, and returns their spans.
    /// Removes the diagnostics inside them, starting at index `start`.
    pub(super) fn refuse(&mut self, start: usize) -> Vec<Span> {
        if self.refused.is_empty() {
            return Vec::new();
        }

        let refused = std::mem::take(&mut self.refused);
        let places: Vec<Span> = refused.iter().map(|(place, _)| *place).collect();
        let areas = Areas::of(places.clone());
        let found = self.diagnostics.split_off(start);
        self.diagnostics.extend(found.into_iter().filter(|f| areas.around(f.span).is_none()));

        // Blocks inside other excess blocks are not reported separately.
        let outermost =
            refused.into_iter().filter(|(place, _)| areas.around(*place) == Some(*place));
        self.diagnostics.extend(outermost.filter_map(|(_, diagnostic)| diagnostic));
        places
    }

    /// Checks the body of a block. See [`body`](Self::body).
    pub(super) fn block(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> BodyContents<'t, 'static> {
        let place = (Some(&*declared.block_type), block.header, block.header.to(block.span));
        self.body(block.body, declared.body, place, adapt)
    }
}

/// Returns the diagnostic unchanged.
#[expect(clippy::unnecessary_wraps, reason = "one of several that a body is checked with")]
pub(super) fn as_is(_: &Fault, diagnostic: Diagnostic) -> Option<Diagnostic> {
    Some(diagnostic)
}

/// Returns the name of the attribute or block that a fault reports as missing.
pub(super) fn missing<'f>(fault: &'f Fault) -> Option<&'f str> {
    match fault {
        Fault::MissingAttribute(declared) => Some(&declared.name),
        Fault::TooFewBlocks(declared) => Some(&declared.block_type),
        _ => None,
    }
}

/// Checks whether the fault is a wrong number of blocks of this type.
pub(super) fn is_count_of(fault: &Fault, block_type: &str) -> bool {
    match fault {
        Fault::TooFewBlocks(declared) | Fault::TooManyBlocks { declared, .. } => {
            declared.block_type == block_type
        }
        _ => false,
    }
}
