//! Checks the items of a body against the grammar, and reports its faults in the terms of Rootform.

use super::decoder::Decoder;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::{missing_attribute, unknown_attribute};
use crate::schema::match_body::{BodyContents, Fault, FaultContext, check};
use crate::schema::{self, BodyId, Labels};
use crate::span::{Areas, Span};
use crate::syntax::document::{Block, BodyRef};

/// The block that a body belongs to, or the file.
#[derive(Clone, Copy)]
pub(super) struct Parent<'a> {
    /// `None` for the top level of a file.
    pub(super) block_type: Option<&'a str>,
    /// The place of diagnostics about the whole body.
    pub(super) header: Span,
    pub(super) extent: Span,
}

/// A block beyond the maximum number of its type. Nothing inside of it is reported.
pub(super) struct ExcessBlock {
    extent: Span,
    diagnostic: Option<Diagnostic>,
}

impl<'t> Decoder<'_, 't> {
    /// Checks the body of a block and returns its contents. `adapt` can change or drop each diagnostic.
    pub(super) fn check_block(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> BodyContents<'t, 'static> {
        let parent = Parent {
            block_type: Some(&declared.block_type),
            header: block.header,
            extent: block.header.to(block.span),
        };
        self.check_body(block.body, declared.body, parent, adapt)
    }

    /// Like [`Self::check_block`], for any body.
    pub(super) fn check_body(
        &mut self,
        body: BodyRef<'t>,
        id: BodyId,
        parent: Parent<'_>,
        mut adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> BodyContents<'t, 'static> {
        let mut contents = check(self.document, body, &self.structure.schema, id);
        let intended_names = self.match_missing_items(&mut contents, parent.extent);
        if !contents.faults.is_empty() {
            self.report_faults(&contents, &intended_names, parent, &mut adapt);
        }
        contents
    }

    /// Reports the faults of a body. `intended_names` has, by the place of an unknown name, the missing one that it means.
    #[cold]
    fn report_faults(
        &mut self,
        contents: &BodyContents<'t, 'static>,
        intended_names: &[(Span, &str)],
        parent: Parent<'_>,
        adapt: &mut dyn FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) {
        let context = FaultContext {
            block_type: parent.block_type,
            header: parent.header,
            body: contents.declared,
            schema: &self.structure.schema,
            full: &contents.taken_names(),
            quoted: self.document.is_json(),
        };

        // Duplicate attributes are reported by the syntax check.
        let is_reported = |fault: &&Fault| !matches!(fault, Fault::DuplicateAttribute { .. });
        for fault in contents.faults.iter().filter(is_reported) {
            let mut diagnostic = self.with_advice(fault.diagnostic(context), fault, parent);
            if let Some((unknown, _)) = fault.unknown_name()
                && let Some((_, name)) = intended_names.iter().find(|(at, _)| *at == unknown.span)
            {
                diagnostic = diagnostic.help(unknown_attribute::help_for_missing(name));
            }

            let diagnostic = adapt(fault, diagnostic);
            if let Fault::TooManyBlocks { again, .. } = fault {
                let extent = again.header.to(again.span);
                self.excess_blocks.push(ExcessBlock { extent, diagnostic });
            } else {
                self.diagnostics.extend(diagnostic);
            }
        }
    }

    /// Adds an example of a missing attribute, or the fix that removes labels.
    fn with_advice(&self, diagnostic: Diagnostic, fault: &Fault, parent: Parent<'_>) -> Diagnostic {
        let is_json = self.document.is_json();
        match (fault, parent.block_type) {
            (Fault::MissingAttribute(declared), Some(block_type)) => {
                let help = missing_attribute::rootform_help(block_type, &declared.name, is_json);
                Diagnostic { help: help.or(diagnostic.help), ..diagnostic }
            }
            (Fault::WrongLabels(block, declared), _)
                if declared.labels == Labels::Exactly(0) && !is_json =>
            {
                let labels = Span { start: block.block_type.span.end, end: block.header.end };
                let has_comment = self.text()[labels.range()].contains("/*");
                diagnostic.fix_from_help((!has_comment).then(|| [Edit::delete(labels)]))
            }
            _ => diagnostic,
        }
    }

    /// Reports the excess blocks in place of their contents, and returns their extents. The diagnostics of the file
    /// start at the index `first`.
    pub(super) fn report_excess_blocks(&mut self, first: usize) -> Vec<Span> {
        if self.excess_blocks.is_empty() {
            return Vec::new();
        }

        let extents: Vec<Span> = self.excess_blocks.iter().map(|block| block.extent).collect();
        let areas = Areas::of(extents.clone());
        let of_file = self.diagnostics.split_off(first).into_iter();
        self.diagnostics.extend(of_file.filter(|found| areas.around(found.span).is_none()));

        let is_outermost = |block: &ExcessBlock| areas.around(block.extent) == Some(block.extent);
        let outermost = self.excess_blocks.drain(..).filter(is_outermost);
        self.diagnostics.extend(outermost.filter_map(|block| block.diagnostic));
        extents
    }
}

/// Returns the diagnostic of a fault unchanged.
#[expect(clippy::unnecessary_wraps, reason = "one of several that a body is checked with")]
pub(super) fn unchanged(_: &Fault, diagnostic: Diagnostic) -> Option<Diagnostic> {
    Some(diagnostic)
}

/// Checks whether the fault is a wrong number of blocks of this type.
pub(super) fn is_wrong_count_of(fault: &Fault, block_type: &str) -> bool {
    match fault {
        Fault::TooFewBlocks(declared) | Fault::TooManyBlocks { declared, .. } => {
            declared.block_type == block_type
        }
        _ => false,
    }
}
