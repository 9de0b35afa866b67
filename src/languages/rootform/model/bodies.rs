//! Checks the items of a body against the grammar, and reports its faults in the terms of Rootform.
//!
//! A *fault* is a difference between a body and the grammar, such as a missing attribute. Each fault has a general
//! diagnostic, which the decoder of the block can *adapt*. An *excess* block repeats a block that may only occur once:
//!
//! ```hcl
//! rule "queue" {
//!   match { type = "aws_sqs_queue" }
//!   match { tpye = "aws_sns_topic" } # only the repetition is reported, and not `tpye`
//! }
//! ```

use super::decoder::{CheckedBody, FileDecoder};
use super::destinations::describe_fault;
use super::misplaced_items::IntendedName;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::name_remedies::{item_remedy, item_rename};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::messages::{missing_attribute, unknown_attribute};
use crate::schema::match_body::{Fault, FaultContext, check};
use crate::schema::{self, BodyId, Labels};
use crate::span::{Areas, Span};
use crate::syntax::document::{Block, BodyRef, Document};

/// The block or the file that a body belongs to.
#[derive(Clone, Copy)]
pub(super) struct BodyOwner<'a> {
    /// `None` for the top level of a file.
    block_type: Option<&'a str>,
    /// The span of diagnostics about the whole body.
    header: Span,
    extent: Span,
}

impl BodyOwner<'_> {
    /// Returns the owner of the top level of a file. Its header is the first byte of the file.
    pub(super) fn file(text: &str) -> Self {
        Self {
            block_type: None,
            header: Span::new(0, text.len().min(1)),
            extent: Span::new(0, text.len()),
        }
    }
}

/// A block beyond the maximum number of its type. Nothing inside of it is reported.
pub(super) struct ExcessBlock {
    extent: Span,
    diagnostic: Option<Diagnostic>,
}

impl<'t> FileDecoder<'_, 't> {
    /// Checks the body of a block and returns its items.
    ///
    /// `adapt` receives each fault with its diagnostic, and can change or drop the diagnostic.
    pub(super) fn check_block(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
        adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> CheckedBody<'t> {
        let owner = BodyOwner {
            block_type: Some(&declared.block_type),
            header: block.header,
            extent: block.header.to(block.span),
        };
        self.check_body(block.body, declared.body, owner, adapt)
    }

    /// Like [`Self::check_block`], for any body.
    pub(super) fn check_body(
        &mut self,
        source: BodyRef<'t>,
        id: BodyId,
        owner: BodyOwner<'_>,
        mut adapt: impl FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) -> CheckedBody<'t> {
        let mut body = check(self.document, source, &self.structure.schema, id);
        self.leave_bodies_outside(owner.extent);
        if body.faults.is_empty() {
            return body;
        }

        // The items of this body are recorded afterwards, since they only explain what its blocks lack.
        let intended_names = self.remove_explained_faults(&mut body);
        self.record_misplaced_items(&body, owner.extent);
        self.report_faults(&body, &intended_names, owner, &mut adapt);
        body
    }

    #[cold]
    fn report_faults(
        &mut self,
        body: &CheckedBody<'t>,
        intended_names: &[IntendedName],
        owner: BodyOwner<'_>,
        adapt: &mut dyn FnMut(&Fault<'t, 'static>, Diagnostic) -> Option<Diagnostic>,
    ) {
        let context = FaultContext {
            block_type: owner.block_type,
            header: owner.header,
            body: body.declared,
            schema: &self.structure.schema,
            full: &body.taken_names(),
            document: self.document,
        };

        for fault in &body.faults {
            // Duplicate attributes are reported by the syntax check.
            if matches!(fault, Fault::DuplicateAttribute { .. }) {
                continue;
            }

            let mut diagnostic = self.with_advice(describe_fault(fault, context), fault, owner);
            diagnostic = self.with_synonym(diagnostic, fault, context, intended_names);

            diagnostic = diagnostic.fix_if_any(self.repair_item(fault, body));

            // Rootform has no object values, so `match = { … }` can only be the block.
            if let Some(edits) = body.form_fix(fault, context.schema, self.document) {
                diagnostic = diagnostic.fix_from_help(Some(edits));
                diagnostic.mark_fix_safe();
            }

            let diagnostic = adapt(fault, diagnostic);
            if let Fault::TooManyBlocks { again, .. } = fault {
                let extent = again.header.to(again.span);
                self.excess_blocks.push(ExcessBlock { extent, diagnostic });
            } else if let Some(diagnostic) = diagnostic {
                self.push(diagnostic);
            }
        }
    }

    /// Adds the advice for an item that has its name from another language.
    ///
    /// It's not enough that the item would fit a missing one: renaming `deny` to `assert` inverts the policy.
    fn with_synonym(
        &self,
        diagnostic: Diagnostic,
        fault: &Fault<'t, 'static>,
        FaultContext { block_type, body, full, .. }: FaultContext<'_>,
        intended_names: &[IntendedName],
    ) -> Diagnostic {
        let Some((unknown, _)) = fault.unknown_name() else { return diagnostic };
        let declares = |name: &str| body.declares(name);

        // The top level has no type, and other languages have rows for theirs.
        let help = block_type.and_then(|_| item_remedy(block_type, &declares, &unknown.text));
        let Some(new_name) = item_rename(block_type, &declares, &unknown.text) else {
            return diagnostic.help_if_any(help);
        };

        let is_missing = |name: &IntendedName| name.span == unknown.span && name.name == new_name;
        let edit = Edit::replace(self.document.without_quotes(unknown.span), new_name);
        if intended_names.iter().any(is_missing) {
            return diagnostic
                .fix(Fix::unsafe_edits(unknown_attribute::help_for_missing(new_name), [edit]));
        }

        // An optional attribute is never missing.
        let is_optional = body.attribute(new_name).is_some_and(|declared| !declared.required);
        if is_optional && !full.contains(&new_name) {
            return diagnostic.help_if_any(help).fix_from_help(Some([edit]));
        }
        diagnostic
    }

    /// Adds an example of a missing attribute, or the fix that removes unexpected labels.
    fn with_advice(
        &self,
        diagnostic: Diagnostic,
        fault: &Fault,
        owner: BodyOwner<'_>,
    ) -> Diagnostic {
        match fault {
            Fault::MissingAttribute(declared) => {
                let Some(block_type) = owner.block_type else { return diagnostic };
                let is_json = self.document.is_json();
                let help = missing_attribute::rootform_help(block_type, &declared.name, is_json);
                Diagnostic { help: help.or(diagnostic.help), ..diagnostic }
            }
            Fault::WrongLabels(block, declared) if declared.labels == Labels::Exactly(0) => {
                if block.labels.iter().any(|label| self.may_be_setting(&label.text, declared)) {
                    return diagnostic;
                }
                if self.has_type_as_label(block, declared) {
                    return diagnostic.fix_if_any(self.move_label_to_type(block));
                }
                diagnostic.fix_from_help(self.remove_labels(block))
            }
            _ => diagnostic,
        }
    }

    /// Checks whether an unexpected `label` may be meant as the value of an optional attribute, as in `match "data" {`
    /// or `target "aws" {`. Without the label, the block would be valid and mean something else.
    fn may_be_setting(&self, label: &str, declared: &schema::Block) -> bool {
        let is_keyword = self.structure.schema.body(declared.body)
            .attributes()
            .any(|attribute| matches!(attribute.value, schema::Value::Enum(keywords) if keywords.contains(&label)));
        is_keyword
            || (declared.block_type == "target"
                && BUILT_IN_DIALECTS.iter().any(|dialect| dialect.name == label))
    }

    /// Returns the edit that turns `match "a" {` into `match {`, unless it would delete a comment.
    pub(super) fn remove_labels(&self, block: &Block<'_>) -> Option<[Edit; 1]> {
        let Document::Native { tokens, .. } = self.document else { return None };
        let labels = Span { start: block.block_type.span.end, end: block.header.end };

        let first = tokens.partition_point(|token| token.span.start < labels.start);
        let end = tokens.partition_point(|token| token.span.start < labels.end);
        if tokens[first..end].iter().any(|token| token.kind.is_comment()) {
            return None;
        }
        Some([Edit::delete(labels)])
    }

    /// Replaces the diagnostics inside each excess block with the diagnostic for the block itself,
    /// and returns the extents of these blocks.
    ///
    /// `first_diagnostic` is the index of the first diagnostic that belongs to this file.
    pub(super) fn report_excess_blocks(&mut self, first_diagnostic: usize) -> Vec<Span> {
        if self.excess_blocks.is_empty() {
            return Vec::new();
        }

        let extents: Vec<Span> = self.excess_blocks.iter().map(|block| block.extent).collect();
        let areas = Areas::of(extents.clone());

        for diagnostic in self.diagnostics.split_off(first_diagnostic) {
            if areas.around(diagnostic.span).is_none() {
                self.diagnostics.push(diagnostic);
            }
        }

        for block in self.excess_blocks.drain(..) {
            let is_outermost = areas.around(block.extent) == Some(block.extent);
            if is_outermost && let Some(diagnostic) = block.diagnostic {
                self.diagnostics.push(diagnostic);
            }
        }
        extents
    }
}

/// An `adapt` argument for [`FileDecoder::check_block`] that keeps each diagnostic as it is.
#[expect(clippy::unnecessary_wraps, reason = "the signature is that of `adapt`")]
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

/// Checks whether a body has a block whose type is neither declared nor similar to a declared type.
pub(super) fn has_foreign_block(body: &CheckedBody<'_>) -> bool {
    body.foreign_names(true).next().is_some()
}

/// Like [`has_foreign_block`], for attributes.
pub(super) fn has_foreign_attribute(body: &CheckedBody<'_>) -> bool {
    body.foreign_names(false).next().is_some()
}
