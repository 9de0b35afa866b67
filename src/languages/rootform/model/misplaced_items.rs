//! Detection of items that seem to be missing, but are misplaced or have an unknown name.
//!
//! ```hcl
//! rule "queue" {
//!   type = "queue" # belongs into `match`
//!   match {}
//! }
//! ```
//!
//! This is one mistake, so only the misplaced or unknown item is reported, and not the missing item.
//!
//! A *fault* is a difference between a body and the grammar. A name is *foreign* if it is neither declared nor similar
//! to a declared name. It may still be meant as a missing item, as `resource = "queue"` may be meant as `type`.

use super::decoder::{CheckedBody, FileDecoder};
use crate::schema::Body;
use crate::schema::match_body::Fault;
use crate::span::Span;
use crate::syntax::document::{BodyRef, Item};

/// A body that contains misplaced items, which may be meant for a block inside of it.
pub(super) struct EnclosingBody {
    extent: Span,
    /// Names of attributes and blocks that are not allowed in the body, or exceed their maximum
    /// number.
    misplaced_names: Vec<String>,
}

/// An unknown name that is probably meant as the name of a missing item.
pub(super) struct IntendedName {
    /// Span of the unknown name.
    pub(super) span: Span,
    /// Name of the missing item.
    pub(super) name: &'static str,
}

/// The name of an attribute, or the type of a block.
#[derive(Clone, Copy)]
enum ItemName<'a> {
    Attribute(&'a str),
    Block(&'a str),
}

impl<'a> ItemName<'a> {
    fn text(self) -> &'a str {
        match self {
            Self::Attribute(text) | Self::Block(text) => text,
        }
    }

    fn is_block(self) -> bool {
        matches!(self, Self::Block(_))
    }
}

impl<'t> FileDecoder<'_, 't> {
    /// Forgets the enclosing bodies that the decoder has left when it reaches the body at `extent`.
    pub(super) fn leave_bodies_outside(&mut self, extent: Span) {
        while self.enclosing_bodies.last().is_some_and(|outer| !outer.extent.covers(extent)) {
            self.enclosing_bodies.pop();
        }
    }

    /// Records the misplaced items of `body`, for the blocks inside its `extent`.
    pub(super) fn record_misplaced_items(&mut self, body: &CheckedBody<'t>, extent: Span) {
        let misplaced_names: Vec<String> =
            body.faults.iter().filter_map(misplaced_name).map(str::to_owned).collect();
        if !misplaced_names.is_empty() {
            self.enclosing_bodies.push(EnclosingBody { extent, misplaced_names });
        }
    }

    /// Removes the faults for missing items that are probably misplaced or have an unknown name, and
    /// returns what these unknown names mean.
    pub(super) fn remove_explained_faults(&self, body: &mut CheckedBody<'t>) -> Vec<IntendedName> {
        let mut intended_names: Vec<IntendedName> = Vec::new();
        let mut explained_names = Vec::new();
        for missing in body.faults.iter().filter_map(missing_item) {
            let name = missing.text();
            if self.is_misplaced(body, name) || (name == "match" && self.has_bare_type(body)) {
                explained_names.push(name);
                continue;
            }

            // Each unknown name can only explain one missing item.
            let is_unclaimed = |span: &Span| intended_names.iter().all(|other| other.span != *span);
            if let Some(span) = self.candidates_for(body, missing).into_iter().find(is_unclaimed) {
                intended_names.push(IntendedName { span, name });
                explained_names.push(name);
            }
        }

        body.faults.retain(|fault| {
            missing_item(fault).is_none_or(|missing| !explained_names.contains(&missing.text()))
        });
        intended_names
    }

    /// Checks whether a body has a `type` that lacks the `match` block around it.
    fn has_bare_type(&self, body: &CheckedBody<'t>) -> bool {
        body.faults.iter().any(|fault| {
            matches!(fault, Fault::UnknownAttribute(attribute)
                if attribute.name.text == "type" && self.belongs_in_match(attribute, body.declared))
        })
    }

    /// Checks whether a body may contain this attribute, even if it is misspelled or misplaced.
    pub(super) fn may_have_attribute(&self, body: &CheckedBody<'t>, name: &str) -> bool {
        self.may_have(body, ItemName::Attribute(name))
    }

    /// Like [`Self::may_have_attribute`], for a block.
    pub(super) fn may_have_block(&self, body: &CheckedBody<'t>, block_type: &str) -> bool {
        self.may_have(body, ItemName::Block(block_type))
    }

    fn may_have(&self, body: &CheckedBody<'t>, item: ItemName<'_>) -> bool {
        body.mentions(item.text())
            || !self.candidates_for(body, item).is_empty()
            || self.is_misplaced(body, item.text())
    }

    /// Checks whether an item of this name is misplaced in an enclosing body or in a nested block.
    pub(super) fn is_misplaced(&self, body: &CheckedBody<'t>, name: &str) -> bool {
        let mut outer_names = self.enclosing_bodies.iter().flat_map(|outer| &outer.misplaced_names);
        if outer_names.any(|misplaced| misplaced == name) {
            return true;
        }

        body.blocks.iter().any(|(declared, block)| {
            self.has_surplus_item(block.body, self.structure.schema.body(declared.body), name)
        })
    }

    /// Checks whether a body has an item with this name that is undeclared or repeated.
    fn has_surplus_item(&self, body: BodyRef<'t>, declared: &Body, name: &str) -> bool {
        let items = self.document.items(body, &self.structure.schema, declared);
        let count = items.iter().filter(|item| item.name().text == name).count();

        if declared.declares(name) { count > 1 } else { count > 0 }
    }

    /// Returns the spans of the unknown names that may be meant as `item`: they are not similar to a
    /// declared name, and their value or body fits.
    fn candidates_for(&self, body: &CheckedBody<'t>, item: ItemName<'_>) -> Vec<Span> {
        let foreign_names: Vec<Span> =
            body.foreign_names(item.is_block()).map(|name| name.span).collect();

        let mut candidates = Vec::new();
        for fault in &body.faults {
            if let Some((unknown, _)) = fault.unknown_name()
                && foreign_names.contains(&unknown.span)
                && self.fits_if_renamed(fault, body.declared, item.text())
            {
                candidates.push(unknown.span);
            }
        }
        candidates
    }

    /// Checks whether the unknown item of a fault has the shape that `parent` declares for `name`.
    fn fits_if_renamed(&self, fault: &Fault<'t, 'static>, parent: &Body, name: &str) -> bool {
        match fault {
            Fault::UnknownAttribute(attribute) => parent
                .attribute(name)
                .is_some_and(|declared| self.looks_like(&declared.value, attribute.value)),
            Fault::UnknownBlock(block) => parent.block(name).is_some_and(|declared| {
                self.has_declared_item(block.body, self.structure.schema.body(declared.body))
            }),
            _ => false,
        }
    }

    /// Checks whether a body contains an item that is declared in the schema.
    fn has_declared_item(&self, body: BodyRef<'t>, declared: &Body) -> bool {
        let items = self.document.items(body, &self.structure.schema, declared);
        items.iter().any(|item| match item {
            Item::Attribute(attribute) => declared.attribute(&attribute.name.text).is_some(),
            Item::Block(block) => declared.block(&block.block_type.text).is_some(),
        })
    }
}

/// Returns the required item that a fault reports as missing.
fn missing_item(fault: &Fault<'_, 'static>) -> Option<ItemName<'static>> {
    match fault {
        Fault::MissingAttribute(declared) => Some(ItemName::Attribute(&declared.name)),
        Fault::TooFewBlocks(declared) => Some(ItemName::Block(&declared.block_type)),
        _ => None,
    }
}

/// Returns the name of an item that is not allowed in its body, or exceeds its maximum number.
fn misplaced_name<'f>(fault: &'f Fault<'_, '_>) -> Option<&'f str> {
    match fault {
        Fault::UnknownAttribute(attribute)
        | Fault::NotAnAttribute(attribute, _)
        | Fault::DuplicateAttribute { again: attribute, .. } => Some(&attribute.name.text),
        Fault::UnknownBlock(block) | Fault::TooManyBlocks { again: block, .. } => {
            Some(&block.block_type.text)
        }
        _ => None,
    }
}
