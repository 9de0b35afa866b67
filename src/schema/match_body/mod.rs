//! Structural check of a single body against its schema: finds unknown, missing and duplicate
//! items, and wrong labels. Callers check nested blocks and values, and can report the faults as
//! their own lints.

mod contents;
mod fault;

pub use super::diagnostics::FaultContext;
pub use contents::BodyContents;
pub use fault::Fault;

use super::{Body, BodyId, Item as DeclaredItem, Schema};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};

/// Checks one body of `document` against the body `id` of `schema`.
pub fn check<'t, 's>(
    document: Document<'t>,
    body: BodyRef<'t>,
    schema: &'s Schema,
    id: BodyId,
) -> BodyContents<'t, 's> {
    let declared = schema.body(id);
    let mut contents = BodyContents::new(declared, document.size_hint(body));

    document.for_each_item(body, schema, declared, |item| match item {
        Item::Attribute(attribute) => match_attribute(attribute, &mut contents),
        Item::Block(block) => match_block(block, document.text(), &mut contents),
    });
    find_missing(&mut contents);
    contents
}

/// Returns the names of the attributes (or blocks if `of_blocks` is set) that a body declares.
pub fn names(body: &Body, of_blocks: bool) -> Vec<&str> {
    let keys = body.items.iter().map(DeclaredItem::key);
    keys.filter(|(is_block, _)| *is_block == of_blocks).map(|(_, name)| name.as_ref()).collect()
}

fn match_attribute<'t>(attribute: Attribute<'t>, contents: &mut BodyContents<'t, '_>) {
    let (body, name) = (contents.declared, &attribute.name.text);
    let Some(declared) = body.attribute(name) else {
        match body.block(name) {
            Some(declared) => contents.faults.push(Fault::NotAnAttribute(attribute, declared)),
            None if body.open => {}
            None => contents.faults.push(Fault::UnknownAttribute(attribute)),
        }
        return;
    };

    match contents.attribute_of(declared).map(|first| first.name.span) {
        Some(first) => contents.faults.push(Fault::DuplicateAttribute { first, again: attribute }),
        None => contents.push_attribute(declared, attribute),
    }
}

fn match_block<'t>(block: Block<'t>, text: &str, contents: &mut BodyContents<'t, '_>) {
    let (body, name) = (contents.declared, &block.block_type.text);
    let Some(declared) = body.block(name) else {
        match body.attribute(name) {
            Some(declared) => contents.faults.push(Fault::NotABlock(block, declared)),
            None if body.open => {}
            None => contents.faults.push(Fault::UnknownBlock(block)),
        }
        return;
    };

    // A block with wrong labels still counts, unless there is nothing else to check in it.
    let has_right_labels = declared.labels.accepts(block.labels.len());
    if !has_right_labels {
        contents.faults.push(Fault::WrongLabels(block.clone(), declared));
        if block.is_bare(text) {
            return;
        }
    }

    // As in `"rule": 1`. An array can be what is left if labels are missing.
    if let BodyRef::Json(value) = block.body
        && value.as_object().is_none()
        && (has_right_labels || value.as_array().is_none())
    {
        return contents.faults.push(Fault::NotABody(block));
    }

    if let Some(max) = declared.max
        && let (count, first) = contents.count(name)
        && count >= max
    {
        let first = first.unwrap_or(&block).header;
        contents.faults.push(Fault::TooManyBlocks { declared, first, again: block.clone() });
    }
    contents.push_block(declared, block);
}

/// Adds the required items that are missing. One that is only misspelled has its fault already.
fn find_missing(contents: &mut BodyContents<'_, '_>) {
    for item in &contents.declared.items {
        match item {
            DeclaredItem::Attribute(declared)
                if declared.required
                    && contents.attribute_of(declared).is_none()
                    && !contents.mentions(&declared.name) =>
            {
                contents.faults.push(Fault::MissingAttribute(declared));
            }
            DeclaredItem::Block(declared) if declared.min > 0 => {
                let (count, _) = contents.count(&declared.block_type);
                if count < declared.min && (count > 0 || !contents.mentions(&declared.block_type)) {
                    contents.faults.push(Fault::TooFewBlocks(declared));
                }
            }
            _ => {}
        }
    }
}
