//! The order of Rootform, which is that of its grammar. Unknown items and duplicate attributes come
//! last.

use super::{Document, Order, Position};
use crate::rootform::grammar::{STRUCTURE, Structure};
use crate::schema::Body;

/// The attributes of an emission that may also follow its `match` block.
const MAY_FOLLOW_MATCH: [&str; 3] = ["external", "disclose", "prefix"];

#[derive(Clone, Copy)]
pub(crate) struct RootformOrder(pub(crate) &'static Body);

impl RootformOrder {
    pub(crate) fn of_file() -> Self {
        let Structure { schema, file } = &*STRUCTURE;
        Self(schema.body(*file))
    }

    /// Returns a function that is given the name of each item in turn, and whether it is a block. It returns the rank.
    pub(crate) fn ranks(self) -> impl FnMut(&str, bool) -> usize {
        // The ranks of the attributes so far, as bits.
        let mut seen = 0_u64;
        let mut is_after_match = false;
        move |name, is_block| {
            is_after_match |= is_block && name == "match";
            match self.0.rank(name, is_block) {
                Some(rank) if is_block => rank,
                Some(rank) if seen & (1 << rank) == 0 => {
                    seen |= 1 << rank;
                    let follows_match = is_after_match && MAY_FOLLOW_MATCH.contains(&name);
                    if follows_match { self.0.items.len() + rank } else { rank }
                }
                _ => usize::MAX,
            }
        }
    }
}

impl Order for RootformOrder {
    fn inside(self, doc: &Document, block: usize) -> Option<Self> {
        Some(Self(STRUCTURE.schema.body(self.0.block(doc.name(block))?.body)))
    }

    fn positions(self, doc: &Document) -> impl FnMut(usize) -> Position {
        let mut rank = self.ranks();
        move |index| Position {
            group: 0,
            rank: rank(doc.name(index), doc.outline.item(index).is_block()),
        }
    }
}
