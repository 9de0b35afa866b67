//! The order of Terraform, which is the order of HashiCorp's style guide.

use super::{BodyOrder, SortKey};
use crate::fmt::document::TokenDocument;
use StyleGuideSlot::{Argument, Block, OtherArguments, OtherBlocks};

/// A place in the order, with the items that belong there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StyleGuideSlot<'a> {
    Argument(&'a str),
    Block(&'a str),
    OtherArguments,
    OtherBlocks,
}

/// The slots of a body, in groups that blank lines separate.
type SlotGroups = &'static [&'static [StyleGuideSlot<'static>]];

const RESOURCE: SlotGroups = &[
    &[Argument("count"), Argument("for_each"), Argument("provider")],
    &[OtherArguments],
    &[OtherBlocks],
    &[Block("lifecycle")],
    &[Argument("depends_on")],
];

const MODULE: SlotGroups = &[
    &[Argument("source"), Argument("version")],
    &[Argument("count"), Argument("for_each"), Argument("providers")],
    &[OtherArguments],
    &[OtherBlocks],
    &[Argument("depends_on")],
];

const VARIABLE: SlotGroups = &[
    &[
        Argument("type"),
        Argument("description"),
        Argument("default"),
        Argument("sensitive"),
        OtherArguments,
    ],
    &[OtherBlocks],
];

const OUTPUT: SlotGroups = &[
    &[Argument("description"), Argument("value"), Argument("sensitive"), OtherArguments],
    &[OtherBlocks],
    &[Argument("depends_on")],
];

#[derive(Clone, Copy)]
pub(crate) enum TerraformOrder {
    /// The items stay where they are, and some of them are sorted inside.
    TopLevel,
    /// The items are sorted into these slots.
    Groups(SlotGroups),
}

impl BodyOrder for TerraformOrder {
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self> {
        let Self::TopLevel = self else { return None };
        match doc.name(block) {
            "resource" | "data" | "ephemeral" => Some(Self::Groups(RESOURCE)),
            "module" => Some(Self::Groups(MODULE)),
            "variable" => Some(Self::Groups(VARIABLE)),
            "output" => Some(Self::Groups(OUTPUT)),
            // A `check` block can contain a data source.
            "check" => Some(Self::TopLevel),
            _ => None,
        }
    }

    fn sort_keys(self, doc: &TokenDocument) -> impl FnMut(usize) -> SortKey {
        move |item| match self {
            Self::TopLevel => SortKey::default(),
            Self::Groups(groups) => sort_key(doc, item, groups),
        }
    }
}

/// Returns the key of the slot that names `item`, or else the key of the slot for the other arguments or blocks.
fn sort_key(doc: &TokenDocument, item: usize, groups: SlotGroups) -> SortKey {
    let name = doc.name(item);
    let (named_slot, other_slot) = if doc.is_block(item) {
        (Block(name), OtherBlocks)
    } else {
        (Argument(name), OtherArguments)
    };
    find_slot(groups, named_slot).or_else(|| find_slot(groups, other_slot)).unwrap_or_default()
}

fn find_slot(groups: SlotGroups, wanted: StyleGuideSlot<'_>) -> Option<SortKey> {
    for (group, slots) in groups.iter().enumerate() {
        if let Some(rank) = slots.iter().position(|slot| *slot == wanted) {
            return Some(SortKey { group, rank });
        }
    }
    None
}
