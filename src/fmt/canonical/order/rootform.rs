//! The order of Rootform, which is the order of its grammar. Unknown items and duplicate attributes come last.

use super::{BodyOrder, SortKey};
use crate::fmt::document::TokenDocument;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::Body;

/// The attributes of an emission that may also follow its `match` block.
const MAY_FOLLOW_MATCH: [&str; 3] = ["external", "disclose", "prefix"];

/// The rank of the items that come after all others.
const LAST: usize = usize::MAX;

/// The order in which the schema declares the items of a body.
#[derive(Clone, Copy)]
pub(crate) struct RootformOrder(&'static Body);

impl RootformOrder {
    pub(crate) fn of_file() -> Self {
        Self(STRUCTURE.schema.body(STRUCTURE.file))
    }
}

impl BodyOrder for RootformOrder {
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self> {
        let declaration = self.0.block(doc.name(block))?;
        Some(Self(STRUCTURE.schema.body(declaration.body)))
    }

    fn sort_keys(self, doc: &TokenDocument) -> impl FnMut(usize) -> SortKey {
        let mut ranks = RankAssigner::new(self.0);
        move |item| {
            let name = doc.name(item);
            let rank = if doc.is_block(item) {
                ranks.next_block(name)
            } else {
                ranks.next_attribute(name)
            };
            SortKey { group: 0, rank }
        }
    }
}

/// The state that ranks the items of one body. A rank depends on the earlier items, so all must be passed in turn.
pub(crate) struct RankAssigner {
    declared: &'static Body,
    /// One bit for the rank of each attribute so far.
    seen_attributes: u64,
    is_after_match: bool,
}

impl RankAssigner {
    pub(crate) fn new(declared: &'static Body) -> Self {
        Self { declared, seen_attributes: 0, is_after_match: false }
    }

    pub(crate) fn next_block(&mut self, name: &str) -> usize {
        self.is_after_match |= name == "match";
        self.declared.rank(name, true).unwrap_or(LAST)
    }

    pub(crate) fn next_attribute(&mut self, name: &str) -> usize {
        let Some(rank) = self.declared.rank(name, false) else { return LAST };

        let is_duplicate = self.seen_attributes & (1 << rank) != 0;
        if is_duplicate {
            return LAST;
        }
        self.seen_attributes |= 1 << rank;

        if self.is_after_match && MAY_FOLLOW_MATCH.contains(&name) {
            return self.declared.items.len() + rank;
        }
        rank
    }
}
