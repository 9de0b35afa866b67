//! The ways in which a body can differ from its schema.

use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema, SchemaItemKind};
use crate::span::{Name, Span};
use crate::syntax::document::{Attribute, Block};

/// Fault in a body.
#[derive(Clone, Debug)]
pub(crate) enum Fault<'t, 's> {
    /// Attribute that is not declared.
    UnknownAttribute(Attribute<'t>),
    /// Block whose type is not declared.
    UnknownBlock(Block<'t>),
    /// Attribute with the name of a block type.
    NotAnAttribute(Attribute<'t>, &'s BlockSchema),
    /// Block with the name of an attribute.
    NotABlock(Block<'t>, &'s AttributeSchema),
    /// Attribute that is already set.
    DuplicateAttribute {
        /// Span of the name of the first attribute.
        first: Span,
        /// Second attribute.
        again: Attribute<'t>,
    },
    /// Required attribute that is not set.
    MissingAttribute(&'s AttributeSchema),
    /// Block type with fewer blocks than required.
    TooFewBlocks(&'s BlockSchema),
    /// Block that exceeds the maximum number of blocks of its type.
    TooManyBlocks {
        /// Schema of the block.
        declared: &'s BlockSchema,
        /// Header of the first block.
        first: Span,
        /// Block that exceeds the maximum.
        again: Block<'t>,
    },
    /// Block with a wrong number of labels.
    WrongLabels(Block<'t>, &'s BlockSchema),
    /// JSON value that is not an object although a body is expected.
    NotABody(Block<'t>),
}

impl<'t> Fault<'t, '_> {
    /// Returns the name of an item that is not declared, or is not of the declared kind.
    pub(crate) fn misplaced_name(&self) -> Option<&Name<'t>> {
        match self {
            Self::UnknownAttribute(attribute) | Self::NotAnAttribute(attribute, _) => {
                Some(&attribute.name)
            }
            Self::UnknownBlock(block) | Self::NotABlock(block, _) => Some(&block.block_type),
            _ => None,
        }
    }

    /// Returns the undeclared name, and whether it is a block type.
    pub(crate) fn unknown_name(&self) -> Option<(&Name<'t>, bool)> {
        let (kind, name) = self.unknown_item()?;
        Some((name, kind == SchemaItemKind::Block))
    }

    /// Returns the kind and the name of an item that is not declared.
    pub(in crate::schema) fn unknown_item(&self) -> Option<(SchemaItemKind, &Name<'t>)> {
        match self {
            Self::UnknownAttribute(attribute) => Some((SchemaItemKind::Attribute, &attribute.name)),
            Self::UnknownBlock(block) => Some((SchemaItemKind::Block, &block.block_type)),
            _ => None,
        }
    }
}
