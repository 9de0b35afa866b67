//! Structural check of a single body against its schema: finds unknown, missing and duplicate
//! items, and wrong labels. Callers check nested blocks and values, and can report the faults as
//! their own lints.

mod contents;
mod diagnostics;
mod fault;
pub(crate) mod form_fixes;

pub(crate) use contents::BodyContents;
pub(crate) use diagnostics::FaultContext;
pub(crate) use fault::Fault;

use super::{
    Attribute as AttributeSchema, Block as BlockSchema, Body, BodyId, Item as ItemSchema, Schema,
    SchemaItemKind,
};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};

/// Checks one body of `document` against the body `id` of `schema`.
pub(crate) fn check<'t, 's>(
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
    add_missing_items(&mut contents);
    contents
}

/// Returns the names of the attributes (or blocks if `of_blocks` is set) that a body declares.
pub(crate) fn names(body: &Body, of_blocks: bool) -> Vec<&str> {
    body.names(SchemaItemKind::block_if(of_blocks))
}

/// Adds an attribute to `contents`, either with its declaration or as a fault.
fn match_attribute<'t>(attribute: Attribute<'t>, contents: &mut BodyContents<'t, '_>) {
    let body = contents.declared;
    let name = &attribute.name.text;

    let Some(declared) = body.attribute(name) else {
        if let Some(declared) = body.block(name) {
            contents.faults.push(Fault::NotAnAttribute(attribute, declared));
        } else if !body.open {
            contents.faults.push(Fault::UnknownAttribute(attribute));
        }
        return;
    };

    match contents.attribute_of(declared).map(|first| first.name.span) {
        Some(first) => contents.faults.push(Fault::DuplicateAttribute { first, again: attribute }),
        None => contents.push_attribute(declared, attribute),
    }
}

/// Adds a block to `contents`, with its declaration, as a fault, or both.
fn match_block<'t>(block: Block<'t>, text: &str, contents: &mut BodyContents<'t, '_>) {
    let body = contents.declared;
    let block_type = &block.block_type.text;

    let Some(declared) = body.block(block_type) else {
        if let Some(declared) = body.attribute(block_type) {
            contents.faults.push(Fault::NotABlock(block, declared));
        } else if !body.open {
            contents.faults.push(Fault::UnknownBlock(block));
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
        contents.faults.push(Fault::NotABody(block));
        return;
    }

    if contents.is_at_maximum(declared) {
        let declared = contents.limiting_type(declared);
        let first = contents.first_block(&declared.block_type).unwrap_or(&block).header;
        contents.faults.push(Fault::TooManyBlocks { declared, first, again: block.clone() });
    }
    contents.push_block(declared, block);
}

/// Adds a fault for each required item that is missing. A misspelled item already has a fault.
fn add_missing_items(contents: &mut BodyContents<'_, '_>) {
    for item in &contents.declared.items {
        match item {
            ItemSchema::Attribute(declared) if lacks_attribute(contents, declared) => {
                contents.faults.push(Fault::MissingAttribute(declared));
            }
            ItemSchema::Block(declared) if lacks_blocks(contents, declared) => {
                contents.faults.push(Fault::TooFewBlocks(declared));
            }
            _ => {}
        }
    }
}

#[inline]
fn lacks_attribute(contents: &BodyContents<'_, '_>, declared: &AttributeSchema) -> bool {
    if !declared.required || contents.attribute_of(declared).is_some() {
        return false;
    }

    // If both names are required, the current one is reported.
    let current = declared.alias_of().and_then(|name| contents.declared.attribute(name));
    !current.is_some_and(|current| current.required) && !contents.provides(&declared.name)
}

#[inline]
fn lacks_blocks(contents: &BodyContents<'_, '_>, declared: &BlockSchema) -> bool {
    if declared.min == 0 {
        return false;
    }

    let current = declared.alias_of().and_then(|name| contents.declared.block(name));
    if current.is_some_and(|current| current.min >= declared.min) {
        return false;
    }

    match contents.count_with_aliases(declared) {
        0 => !contents.provides(&declared.block_type),
        count => count < declared.min,
    }
}
