//! Where each item of a body belongs, outside Rootform.
//!
//! Attributes come before blocks, and an [`OrderTable`] lists the names that go elsewhere. A team's list or a schema
//! can add names to it. HCL gives the order of attributes no meaning, but programs do see the order of blocks, so
//! Terraform's `lifecycle` is the only block that can pass another.

use crate::config::AttributeList;
use crate::fmt::document::TokenDocument;
use crate::schema::validate::OWN_ATTRIBUTES;
use crate::schema::{BodyId, Schema};
use Group::{Attributes, BelowBlocks, Blocks, First, Last, Second};

/// The parts of a body, from top to bottom. A blank line separates them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Group {
    First,
    Second,
    Attributes,
    Blocks,
    BelowBlocks,
    Last,
}

/// The position of an item in its section. Items with the same key keep their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SortKey {
    pub(super) group: Group,
    /// The position within the group.
    rank: usize,
}

/// The rank of an item that can be anywhere in its group. Ranked items go above or below these.
const UNRANKED: usize = usize::MAX / 2;

/// The names with a fixed group in one type of block.
pub(super) struct OrderTable {
    groups: &'static [(Group, &'static [&'static str])],
    /// Whether the names in a group are in order too, and the usual exceptions don't apply.
    is_strict: bool,
    /// An attribute that joins the group of the item above it.
    follower: Option<&'static str>,
}

/// The attributes that people also write below the nested blocks.
const MAY_FOLLOW_BLOCKS: [&str; 6] =
    ["tags", "labels", "inputs", "required_version", "depends_on", "expect_failures"];

/// The nested blocks that keep the author's order, each after the type of its resource or data source. IAM itself puts
/// the principal, which is a block in Terraform, above the actions.
const UNSORTED_BLOCKS: [(&str, &str); 1] = [("aws_iam_policy_document", "statement")];

/// The blocks that people also write above the attributes.
const MAY_LEAD_ATTRIBUTES: [&str; 2] = ["metadata", "features"];

const LIFECYCLE: &str = "lifecycle";

impl OrderTable {
    /// The usual order of any block without a table of its own.
    pub(super) const USUAL: Self = Self::usual(&[]);

    /// The order of a body in which only a schema names attributes.
    pub(super) const DECLARED: Self = Self::strict(&[]);

    /// Returns the order that most public code has in a top-level Terraform block.
    pub(super) fn usual_in_terraform(block_type: &str) -> &'static Self {
        const RESOURCE: OrderTable = OrderTable::usual(&[
            (First, &["count", "for_each", "provider"]),
            (Last, &[LIFECYCLE, "depends_on"]),
        ]);
        const MODULE: OrderTable = OrderTable {
            follower: Some("providers"),
            ..OrderTable::usual(&[
                (First, &["source", "version", "count", "for_each"]),
                (Last, &["depends_on"]),
            ])
        };

        match block_type {
            "resource" | "data" | "ephemeral" => &RESOURCE,
            "module" => &MODULE,
            _ => &Self::USUAL,
        }
    }

    /// Returns the order that HashiCorp's style guide gives a top-level Terraform block, if it covers that type.
    pub(super) fn in_style_guide(block_type: &str) -> Option<&'static Self> {
        const RESOURCE: OrderTable = OrderTable::strict(&[
            (First, &["count", "for_each", "provider"]),
            (BelowBlocks, &[LIFECYCLE]),
            (Last, &["depends_on"]),
        ]);
        const MODULE: OrderTable = OrderTable::strict(&[
            (First, &["source", "version"]),
            (Second, &["count", "for_each", "providers"]),
            (Last, &["depends_on"]),
        ]);
        const VARIABLE: OrderTable =
            OrderTable::strict(&[(Attributes, &["type", "description", "default", "sensitive"])]);
        const OUTPUT: OrderTable = OrderTable::strict(&[
            (Attributes, &["description", "value", "sensitive"]),
            (Last, &["depends_on"]),
        ]);

        match block_type {
            "resource" | "data" | "ephemeral" => Some(&RESOURCE),
            "module" => Some(&MODULE),
            "variable" => Some(&VARIABLE),
            "output" => Some(&OUTPUT),
            _ => None,
        }
    }

    const fn usual(groups: &'static [(Group, &'static [&'static str])]) -> Self {
        Self { groups, is_strict: false, follower: None }
    }

    const fn strict(groups: &'static [(Group, &'static [&'static str])]) -> Self {
        Self { groups, is_strict: true, follower: None }
    }

    fn key_of(&self, name: &str) -> Option<SortKey> {
        self.groups.iter().find_map(|&(group, names)| {
            let position = names.iter().position(|listed| *listed == name)?;
            Some(SortKey { group, rank: if self.is_strict { position } else { UNRANKED } })
        })
    }

    /// Returns the key of a `name` in a team's `list`.
    ///
    /// The names above `*` lead the attributes, and the names below it follow the blocks. If the list starts with
    /// members of the first group, they stay in that group and lead it: `["source"]` doesn't put `version` above
    /// `source`. The same goes for the end of the list and the last group.
    fn key_in_list(&self, list: &AttributeList, name: &str) -> Option<SortKey> {
        let position = list.position(name)?;
        let is_in = |group, name| self.key_of(name).is_some_and(|key| key.group == group);

        Some(if position < list.wildcard_position() {
            let is_first = list.names(0..position + 1).all(|name| is_in(First, name));
            SortKey { group: if is_first { First } else { Attributes }, rank: position }
        } else {
            let is_last = list.names(position..list.len()).all(|name| is_in(Last, name));
            SortKey { group: if is_last { Last } else { BelowBlocks }, rank: UNRANKED + position }
        })
    }
}

/// The order of one body.
#[derive(Clone, Copy)]
pub(super) struct OrderRules<'s> {
    pub(super) table: &'static OrderTable,
    pub(super) own_names: OwnNames<'s>,
    /// Whether a `lifecycle` block in this body is Terraform's own.
    pub(super) moves_lifecycle: bool,
}

/// The names that the user has put in order. They take precedence over the table.
#[derive(Clone, Copy)]
pub(super) enum OwnNames<'s> {
    None,
    Listed(&'s AttributeList),
    Declared(&'s Schema, BodyId),
}

impl OrderRules<'_> {
    /// Returns a function that gives an item its key. It must be called for each item of one section, in turn.
    pub(super) fn sort_keys(self, doc: &TokenDocument) -> impl FnMut(usize) -> SortKey {
        let mut above =
            ItemsAbove { last_key: SortKey::unranked(First), blocks: BlocksAbove::None };

        move |item| {
            let (name, is_block) = (doc.name(item), doc.is_block(item));
            let key = self
                .key_by_name(name, is_block)
                .unwrap_or_else(|| self.key_of_other(name, is_block, above));

            above.add(key, name, is_block);
            key
        }
    }

    /// Checks whether the team's list names a block that can't move.
    pub(super) fn lists_in_vain(self, block_type: &str) -> bool {
        matches!(self.own_names, OwnNames::Listed(list) if list.position(block_type).is_some())
            && !self.moves_block(block_type)
    }

    fn moves_block(self, block_type: &str) -> bool {
        block_type == LIFECYCLE && self.moves_lifecycle
    }

    fn key_by_name(self, name: &str, is_block: bool) -> Option<SortKey> {
        if is_block && !self.moves_block(name) {
            return None;
        }

        let own_key = match self.own_names {
            OwnNames::None => None,
            OwnNames::Listed(list) => self.table.key_in_list(list, name),
            OwnNames::Declared(schema, body) => declared_key(schema, body, name),
        };

        // The tables don't mean an attribute that happens to be called `lifecycle`.
        if own_key.is_some() || (name == LIFECYCLE && !is_block) {
            return own_key;
        }
        self.table.key_of(name)
    }

    /// Returns the key of an item that has no fixed position.
    fn key_of_other(self, name: &str, is_block: bool, above: ItemsAbove) -> SortKey {
        if self.table.is_strict {
            return SortKey::unranked(if is_block { Blocks } else { Attributes });
        }
        if !is_block && self.table.follower == Some(name) {
            return above.last_key.max(SortKey::unranked(above.last_key.group));
        }

        let is_among_blocks = if is_block {
            !MAY_LEAD_ATTRIBUTES.contains(&name) || above.blocks != BlocksAbove::None
        } else {
            above.blocks == BlocksAbove::Any && may_follow_blocks(name)
        };
        SortKey::unranked(if is_among_blocks { Blocks } else { Attributes })
    }
}

/// Checks whether an attribute may stay below nested blocks. One like `volume_tags` belongs next to `tags`.
fn may_follow_blocks(name: &str) -> bool {
    MAY_FOLLOW_BLOCKS.contains(&name) || name.ends_with("_tags") || name.ends_with("_labels")
}

impl SortKey {
    pub(super) const fn unranked(group: Group) -> Self {
        Self { group, rank: UNRANKED }
    }
}

/// What the usual exceptions need to know about the earlier items of a section.
#[derive(Clone, Copy)]
struct ItemsAbove {
    last_key: SortKey,
    blocks: BlocksAbove,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BlocksAbove {
    None,
    /// One block that [may lead](MAY_LEAD_ATTRIBUTES), which is treated as an attribute.
    Leading,
    Any,
}

impl ItemsAbove {
    fn add(&mut self, key: SortKey, name: &str, is_block: bool) {
        self.last_key = key;
        if is_block {
            let is_leading =
                self.blocks == BlocksAbove::None && MAY_LEAD_ATTRIBUTES.contains(&name);
            self.blocks = if is_leading { BlocksAbove::Leading } else { BlocksAbove::Any };
        }
    }
}

/// Returns the type of the nested blocks that keep the author's order in a resource or data source.
pub(super) fn unsorted_block_in(resource_type: &str) -> Option<&'static str> {
    let row = UNSORTED_BLOCKS.iter().find(|(parent, _)| *parent == resource_type);
    row.map(|(_, block_type)| *block_type)
}

/// Returns the key of an attribute that a schema declares. `__schema` and its relatives come first.
fn declared_key(schema: &Schema, body: BodyId, name: &str) -> Option<SortKey> {
    let rank = match OWN_ATTRIBUTES.iter().position(|own| *own == name) {
        Some(position) => position,
        None => OWN_ATTRIBUTES.len() + schema.attribute_position(body, name)?,
    };
    Some(SortKey { group: Attributes, rank })
}
