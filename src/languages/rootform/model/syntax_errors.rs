//! Recovery from syntax errors.
//!
//! A top-level block with a syntax error is not decoded. Its type and its label are still recorded,
//! so that references to it are not reported as unknown.

use super::decoder::FileDecoder;
use super::{Broken, EmissionKind, File};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::document::{Block, Item};
use crate::syntax::validator::has_given_up;
use std::ops::Range;

/// The spans of the top-level items that a syntax error affects.
#[derive(Default)]
pub(super) struct BrokenItems(Vec<Span>);

impl BrokenItems {
    /// Checks whether `span` overlaps a broken item or is directly next to one.
    pub(super) fn touches(&self, span: Span) -> bool {
        self.0.iter().any(|&item| item.touches(span))
    }
}

impl<'t> FileDecoder<'_, 't> {
    /// Returns the top-level items that the syntax `errors` affect, and sets [`File::broken`] and
    /// [`File::incomplete`].
    pub(super) fn record_syntax_errors(
        &self,
        errors: &[Diagnostic],
        file: &mut File<'t>,
    ) -> BrokenItems {
        if errors.is_empty() {
            return BrokenItems::default();
        }

        let schema = &self.structure.schema;
        let top_level = schema.body(self.structure.file);
        let items = self.document.items(self.document.root(), schema, top_level);

        let has_error_outside_blocks = errors.iter().any(|error| !is_in_block(error, &items));
        file.incomplete = has_error_outside_blocks || has_given_up(errors);

        let split_blocks = self.split_blocks(&items, errors);
        let mut spans = Vec::new();
        for (index, item) in items.into_iter().enumerate() {
            let span = span_of(&item);
            let is_broken = split_blocks.iter().any(|parts| parts.contains(&index))
                || errors.iter().any(|error| error.span.touches(span));
            if !is_broken {
                continue;
            }

            spans.push(span);
            if let Item::Block(mut block) = item {
                // An unclosed label does not contain a valid name.
                block
                    .labels
                    .retain(|label| !errors.iter().any(|error| error.span.overlaps(label.span)));
                self.record_broken_block(block, &mut file.broken);
            }
        }
        BrokenItems(spans)
    }

    /// Finds the blocks that an extra `}` has split into several top-level items.
    ///
    /// ```hcl
    /// rule "queue" {
    ///   match { type = "queue" }}
    ///   as = concept.queue # is now at the top level
    /// }                    # is reported as a syntax error
    /// ```
    ///
    /// Returns ranges of indexes into `items`. Each range starts with the block that was closed too
    /// early and ends before the unmatched `}`.
    fn split_blocks(&self, items: &[Item<'t>], errors: &[Diagnostic]) -> Vec<Range<usize>> {
        let mut ranges = Vec::new();
        for error in errors {
            let is_unmatched_brace = self.text().get(error.span.range()) == Some("}");
            if !is_unmatched_brace {
                continue;
            }

            let end = items.partition_point(|item| span_of(item).end <= error.span.start);
            let stray_items =
                items[..end].iter().rev().take_while(|item| !self.fits_top_level(item)).count();
            if stray_items > 0 {
                let first_stray = end - stray_items;
                ranges.push(first_stray.saturating_sub(1)..end);
            }
        }
        ranges
    }

    /// Checks whether an item looks like a top-level block, and not like a part of another block.
    fn fits_top_level(&self, item: &Item<'t>) -> bool {
        let schema = &self.structure.schema;
        let Item::Block(block) = item else { return false };
        let Some(declared) = schema.body(self.structure.file).block(&block.block_type.text) else {
            return false;
        };
        if block.labels.len() != 1 {
            return false;
        }
        if EmissionKind::from_word(&declared.block_type).is_none() {
            return true;
        }

        // `context "a" { … }` can be a definition or an emission. Only the attributes differ.
        let definition = schema.body(declared.body);
        self.document.items(block.body, schema, definition).iter().all(|item| match item {
            Item::Attribute(attribute) => definition.attribute(&attribute.name.text).is_some(),
            Item::Block(_) => true,
        })
    }

    /// Adds a block to `broken`, with every block inside it that could be a top-level block if a
    /// closing brace is missing.
    fn record_broken_block(&self, block: Block<'t>, broken: &mut Vec<Broken<'t>>) {
        let schema = &self.structure.schema;
        let top_level = schema.body(self.structure.file);

        let mut pending = vec![block];
        while let Some(block) = pending.pop() {
            for item in self.document.items(block.body, schema, top_level) {
                if let Item::Block(nested) = item {
                    pending.push(nested);
                }
            }

            if broken.is_empty() || top_level.block(&block.block_type.text).is_some() {
                let label = block.labels.first().cloned();
                broken.push(Broken { block_type: block.block_type, label, span: block.span });
            }
        }
    }
}

fn is_in_block(error: &Diagnostic, items: &[Item<'_>]) -> bool {
    items.iter().any(|item| matches!(item, Item::Block(block) if error.span.touches(block.span)))
}

fn span_of(item: &Item<'_>) -> Span {
    match item {
        Item::Attribute(attribute) => attribute.span,
        Item::Block(block) => block.span,
    }
}
