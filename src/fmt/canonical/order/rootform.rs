//! The order of Rootform, which is the order of its grammar. Unknown items and duplicate attributes come last.

use super::{BodyOrder, OrderedBlock, PlacedItem, SortedSection, ordered_blocks};
use crate::config::BlankLines;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::fmt::markers::{has_lone_marker_beside, has_unbalanced_markers, is_lone_marker};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::Body;

/// The rank of the items that come after all others.
const LAST: usize = usize::MAX;

/// The order in which the schema declares the items of a body.
#[derive(Clone, Copy)]
pub(crate) struct RootformOrder {
    declared: &'static Body,
    /// Whether a later step puts blank lines around blocks.
    are_blocks_spaced_later: bool,
}

/// An item with the comments and blank lines that move with it.
struct RankedItem {
    placed: PlacedItem,
    rank: usize,
    /// Whether it's skipped, or has a lone marker or one of a pair. It then stays, and no other item moves past it.
    is_pinned: bool,
    /// Whether it ends with comment lines. Without a blank line below, they would belong to the next item.
    has_trailing_comments: bool,
}

impl RootformOrder {
    /// Returns the top-level blocks in which an item has to move. `blank_lines` is the setting of the step that runs
    /// after sorting.
    pub(in crate::fmt) fn unsorted_blocks(
        doc: &TokenDocument,
        blank_lines: BlankLines,
    ) -> Vec<OrderedBlock<Self>> {
        let top_level = Self {
            declared: STRUCTURE.schema.body(STRUCTURE.file),
            are_blocks_spaced_later: blank_lines != BlankLines::Nowhere,
        };
        ordered_blocks(doc, None, top_level)
            .filter(|block| !block.order.is_sorted(doc, block.index))
            .collect()
    }

    /// Checks whether no item has to move in `block`, at any depth.
    fn is_sorted(self, doc: &TokenDocument, block: usize) -> bool {
        self.has_sorted_body(doc, block)
            && ordered_blocks(doc, Some(block), self)
                .all(|inner| inner.order.is_sorted(doc, inner.index))
    }

    /// Checks whether no item that is directly in `block` has to move.
    fn has_sorted_body(self, doc: &TokenDocument, block: usize) -> bool {
        // Pinned items only matter if the ranks are not in order, so most bodies need no search for them.
        if doc.outline.body(Some(block)).map(self.ranks(doc)).is_sorted() {
            return true;
        }

        BodyItems::of_block(doc, block).is_none_or(|body| {
            let ranked = self.ranked_items(doc, body);
            ranked.split(|item| item.is_pinned).all(|run| run.is_sorted_by_key(|item| item.rank))
        })
    }

    /// Returns a function that gives an item its rank. It must be called for each item of one body, in turn.
    fn ranks(self, doc: &TokenDocument) -> impl FnMut(usize) -> usize {
        let mut ranks = RankAssigner::new(self.declared);
        move |item| {
            let name = doc.name(item);
            if doc.is_block(item) { ranks.next_block(name) } else { ranks.next_attribute(name) }
        }
    }

    fn ranked_items(self, doc: &TokenDocument, mut body: BodyItems) -> Vec<RankedItem> {
        let mut rank_of = self.ranks(doc);

        let mut items = Vec::new();
        let mut follows_block = false;
        while let Some(BodyItem { index, gap, end }) = body.next() {
            let gap = gap.without_trailing_comments(doc);
            let start = first_moved_token(doc, &gap);
            let above = gap.before(start);

            // A blank line after a block belongs to the block, unless a comment follows it: when
            // that comment moves, it must not touch the item above.
            let belongs_to_block =
                self.are_blocks_spaced_later && follows_block && start == gap.tokens.end;
            // Comments of the body keep the blank line after them.
            let belongs_to_body = above.has_comment(doc);
            let blank_lines = if belongs_to_block || belongs_to_body {
                0
            } else {
                above.blank_lines(doc).count()
            };

            let trailing_end = body.next_gap().trailing_end(doc);
            items.push(RankedItem {
                placed: PlacedItem { index, tokens: start..trailing_end, blank_lines },
                rank: rank_of(index),
                is_pinned: doc.is_skipped(index)
                    || has_unbalanced_markers(doc, start..trailing_end)
                    || has_lone_marker_beside(doc, start, index)
                    || doc.comments(end..trailing_end).any(|below| is_lone_marker(doc, below)),
                has_trailing_comments: trailing_end > end,
            });
            follows_block = doc.is_multiline_block(index);
        }
        items
    }
}

impl BodyOrder for RootformOrder {
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self> {
        let declaration = self.declared.block(doc.name(block))?;
        Some(Self { declared: STRUCTURE.schema.body(declaration.body), ..self })
    }

    fn arrange(self, doc: &TokenDocument, block: Option<usize>) -> Option<Vec<SortedSection>> {
        let mut ranked = self.ranked_items(doc, BodyItems::of_block(doc, block?)?);
        let tokens = ranked.first()?.placed.tokens.start..ranked.last()?.placed.tokens.end;

        for run in ranked.split_mut(|item| item.is_pinned) {
            run.sort_by_key(|item| item.rank);
        }
        ranked[0].placed.blank_lines = 0;

        let mut items = Vec::new();
        let mut follows_comments = false;
        for RankedItem { placed, has_trailing_comments, .. } in ranked {
            let blank_lines = placed.blank_lines.max(usize::from(follows_comments));
            items.push(PlacedItem { blank_lines, ..placed });
            follows_comments = has_trailing_comments;
        }

        // The comments of the last item must not run into the comments at the end of the body.
        let ends_with_blank_line = follows_comments && doc.tokens[tokens.end].kind.is_comment();
        Some(vec![SortedSection { tokens, items, ends_with_blank_line }])
    }
}

/// Returns the first token of `gap` that moves with the item after it.
///
/// Between two items, all comments move with the second item, unless they belong to the first item. At the start of a
/// body, the comments above a blank line belong to the body, up to the first suppression:
///
/// ```hcl
/// rule "subnet" {
///   # This comment stays.
///
///   # This comment moves.
///   as = concept.subnet
/// }
/// ```
fn first_moved_token(doc: &TokenDocument, gap: &ItemGap) -> usize {
    if gap.starts_body {
        return gap.bound_start(doc);
    }
    gap.comments(doc).next().unwrap_or(gap.tokens.end)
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

        if self.is_after_match && STRUCTURE.traits_of(name).may_follow_match {
            return self.declared.items.len() + rank;
        }
        rank
    }
}
