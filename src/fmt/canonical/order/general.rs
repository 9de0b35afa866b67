//! The order that the setting `canonical` gives every language other than Rootform: attributes come before blocks.
//!
//! HCL gives the order of attributes no meaning, but programs do see the order of blocks. Outside Terraform's style
//! guide, blocks therefore never pass each other.

use super::{BodyOrder, SortKey, TerraformOrder, has_sorted_body};
use crate::fmt::document::TokenDocument;
use crate::schema::validate::OWN_ATTRIBUTES;
use crate::schema::{BodyId, Schema};
use foldhash::HashSet;

/// The attributes that people write below the nested blocks.
const MAY_FOLLOW_BLOCKS: [&str; 2] = ["depends_on", "expect_failures"];

/// The key of an attribute without a declared position.
const ATTRIBUTE: SortKey = SortKey { group: 0, rank: usize::MAX };

const BLOCK: SortKey = SortKey { group: 1, rank: 0 };

#[derive(Clone, Copy)]
pub(crate) enum GeneralOrder<'s> {
    /// The items stay where they are, so that Terragrunt's `inputs` can be last.
    TopLevel,
    /// Terraform's top level, or a block that its style guide covers.
    StyleGuide(TerraformOrder),
    /// The attributes as written, and then the blocks.
    AttributesFirst,
    /// The attributes in the order of their declarations in `body`, and then the blocks.
    Declared { schema: &'s Schema, body: BodyId, sorts_top_level: bool },
}

impl BodyOrder for GeneralOrder<'_> {
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self> {
        let known_order = match self {
            Self::TopLevel | Self::AttributesFirst => None,
            Self::StyleGuide(order) => order.inside(doc, block).map(Self::StyleGuide),
            Self::Declared { schema, body, sorts_top_level } => schema
                .declared_block(body, doc.name(block))
                .map(|declared| Self::Declared { schema, body: declared.body, sorts_top_level }),
        };
        known_order.or(Some(Self::AttributesFirst))
    }

    fn sort_keys(self, doc: &TokenDocument) -> impl FnMut(usize) -> SortKey {
        let mut follows_block = false;

        move |item| {
            let name = doc.name(item);
            follows_block |= doc.is_block(item);

            match self {
                Self::TopLevel => SortKey::default(),
                Self::StyleGuide(order) => order.sort_keys(doc)(item),
                _ if doc.is_block(item) => BLOCK,
                Self::AttributesFirst if follows_block && MAY_FOLLOW_BLOCKS.contains(&name) => {
                    BLOCK
                }
                Self::AttributesFirst => ATTRIBUTE,
                Self::Declared { schema, body, .. } => declared_key(schema, body, name),
            }
        }
    }

    fn rewrites(self, doc: &TokenDocument, block: Option<usize>) -> bool {
        match self {
            Self::StyleGuide(order) => order.rewrites(doc, block),
            Self::Declared { sorts_top_level: false, .. } if block.is_none() => false,
            _ => !has_sorted_body(doc, block, self) && !has_shared_name(doc, block),
        }
    }
}

/// Returns the key of an attribute in a body with a schema. `__schema` and its relatives come first.
fn declared_key(schema: &Schema, body: BodyId, name: &str) -> SortKey {
    let own_rank = OWN_ATTRIBUTES.iter().position(|own| *own == name);
    let declared_rank = || Some(OWN_ATTRIBUTES.len() + schema.attribute_position(body, name)?);
    own_rank.or_else(declared_rank).map_or(ATTRIBUTE, |rank| SortKey { rank, ..ATTRIBUTE })
}

/// Checks whether an attribute and a block in one body share a name. HCL 1 readers merge them in order.
fn has_shared_name(doc: &TokenDocument, block: Option<usize>) -> bool {
    let items = || doc.outline.body(block);
    let block_types: HashSet<&str> =
        items().filter(|&item| doc.is_block(item)).map(|item| doc.name(item)).collect();
    items().any(|item| !doc.is_block(item) && block_types.contains(doc.name(item)))
}
