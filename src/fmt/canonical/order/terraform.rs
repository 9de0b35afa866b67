//! The order of Terraform, which is that of HashiCorp's style guide.

use super::{Document, Order, Position};
use Slot::{Argument, Block, OtherArguments, OtherBlocks};

/// The items that have one position.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Slot {
    Argument(&'static str),
    Block(&'static str),
    OtherArguments,
    OtherBlocks,
}

/// The groups of a body.
type Groups = &'static [&'static [Slot]];

const RESOURCE: Groups = &[
    &[Argument("count"), Argument("for_each"), Argument("provider")],
    &[OtherArguments],
    &[OtherBlocks],
    &[Block("lifecycle")],
    &[Argument("depends_on")],
];

const MODULE: Groups = &[
    &[Argument("source"), Argument("version")],
    &[Argument("count"), Argument("for_each"), Argument("providers")],
    &[OtherArguments],
    &[OtherBlocks],
    &[Argument("depends_on")],
];

const VARIABLE: Groups = &[
    &[
        Argument("type"),
        Argument("description"),
        Argument("default"),
        Argument("sensitive"),
        OtherArguments,
    ],
    &[OtherBlocks],
];

const OUTPUT: Groups = &[
    &[Argument("description"), Argument("value"), Argument("sensitive"), OtherArguments],
    &[OtherBlocks],
    &[Argument("depends_on")],
];

#[derive(Clone, Copy)]
pub(crate) enum TerraformOrder {
    /// The items stay where they are, and some of them are sorted inside.
    TopLevel,
    Groups(Groups),
}

impl Order for TerraformOrder {
    fn inside(self, doc: &Document, block: usize) -> Option<Self> {
        let Self::TopLevel = self else { return None };
        Some(match doc.name(block) {
            "resource" | "data" | "ephemeral" => Self::Groups(RESOURCE),
            "module" => Self::Groups(MODULE),
            "variable" => Self::Groups(VARIABLE),
            "output" => Self::Groups(OUTPUT),
            // It can contain a data source.
            "check" => Self::TopLevel,
            _ => return None,
        })
    }

    fn positions(self, doc: &Document) -> impl FnMut(usize) -> Position {
        move |index| {
            let Self::Groups(groups) = self else { return Position::default() };
            let is_block = doc.outline.item(index).is_block();
            let has_name = |slot: &Slot| match *slot {
                Argument(name) => !is_block && name == doc.name(index),
                Block(name) => is_block && name == doc.name(index),
                OtherArguments | OtherBlocks => false,
            };
            let others = if is_block { OtherBlocks } else { OtherArguments };
            find(groups, has_name)
                .or_else(|| find(groups, |slot| *slot == others))
                .unwrap_or_default()
        }
    }
}

fn find(groups: Groups, is_wanted: impl Fn(&Slot) -> bool) -> Option<Position> {
    groups.iter().enumerate().find_map(|(group, slots)| {
        Some(Position { group, rank: slots.iter().position(&is_wanted)? })
    })
}
