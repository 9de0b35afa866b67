//! Puts one blank line between the groups of Terraform's style guide, even in a body where nothing has to move.

use super::tables::OrderRules;
use super::{GeneralOrder, ordered_blocks};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::span::Span;

/// Returns the edits for the whole file. `order` is the order of its top level.
pub(in crate::fmt) fn space_groups(doc: &TokenDocument, order: GeneralOrder) -> Vec<Edit> {
    let mut edits = Vec::new();
    edit_blocks_in(doc, None, order, &mut edits);
    edits
}

fn edit_blocks_in(
    doc: &TokenDocument,
    parent: Option<usize>,
    order: GeneralOrder,
    edits: &mut Vec<Edit>,
) {
    for block in ordered_blocks(doc, parent, order) {
        if block.order.is_terraform_top_level() {
            edit_blocks_in(doc, Some(block.index), block.order, edits);
        } else if let Some(rules) = block.order.style_guide_rules()
            && let Some(body) = BodyItems::of_block(doc, block.index)
        {
            edit_body(doc, body, rules, edits);
        }
    }
}

fn edit_body(doc: &TokenDocument, body: BodyItems, rules: OrderRules, edits: &mut Vec<Edit>) {
    let mut key_of = rules.sort_keys(doc);
    let mut previous = None;

    for BodyItem { index, gap, .. } in body {
        let group = key_of(index).group;
        let Some((above, group_above)) = previous.replace((index, group)) else { continue };

        // Unless an item is skipped, an earlier group only follows a later one where a comment kept them from moving.
        let is_next_to_skipped = || doc.is_skipped(above) || doc.is_skipped(index);
        if group > group_above || (group < group_above && is_next_to_skipped()) {
            edits.extend(leave_one_blank_line(doc, &gap));
        }
    }
}

/// Returns the edit that leaves one blank line in `gap`, below the comments of the item above.
fn leave_one_blank_line(doc: &TokenDocument, gap: &ItemGap) -> Option<Edit> {
    let start = gap.trailing_end(doc).max(gap.continuation_end(doc));
    let end = doc.comments(start..gap.tokens.end).next().unwrap_or(gap.tokens.end);

    let is_covered = start == end && doc.follows_next_line_directive(start);
    if end == start + 1 || is_covered {
        return None;
    }
    Some(Edit::replace(Span::new(doc.line_start(start), doc.line_start(end)), doc.line_break))
}
