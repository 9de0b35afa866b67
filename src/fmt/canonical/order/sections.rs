//! Sorts a body outside Rootform, one *section* at a time, and decides on its blank lines.
//!
//! A heading or a marker ends a section, and an item that can't move is a section by itself. This body has
//! two, and is in order:
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   root_block_device {}
//!
//!   # --- Network ---
//!   subnet_id = var.subnet
//! }
//! ```

use super::comments::{CommentedItem, commented_items};
use super::tables::{Group, OrderRules, SortKey};
use super::{PlacedItem, SortedSection};
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::BodyItems;
use crate::syntax::token::TokenKind;
use foldhash::HashSet;

/// An item of a section, with its new position.
#[derive(Clone, Copy)]
struct KeyedItem<'a> {
    item: &'a CommentedItem,
    key: SortKey,
    /// Whether it moves up to a group, and then needs no blank line above it.
    joins_group: bool,
}

/// Returns the sorted sections of `block`, or `None` if it's in order or has to be left alone. `None` stands for the
/// file.
pub(super) fn arrange(
    doc: &TokenDocument,
    block: Option<usize>,
    rules: OrderRules,
) -> Option<Vec<SortedSection>> {
    // Fast path: if the body is in order as a whole, so is each of its sections.
    if doc.outline.body(block).map(rules.sort_keys(doc)).is_sorted() {
        return None;
    }

    let body = match block {
        Some(block) => BodyItems::of_block(doc, block)?,
        None => BodyItems::of_file(doc),
    };
    let items = commented_items(doc, body);
    let sections = || items.chunk_by(|_, below| !below.starts_section);
    let sorted: Vec<Vec<KeyedItem>> =
        sections().map(|section| sorted(doc, section, rules)).collect();

    let new_order = || sorted.iter().flatten().map(|keyed| keyed.item);
    let is_in_order = new_order().is_sorted_by_key(|item| item.position);
    if is_in_order || breaks_a_tie(new_order()) || has_shared_name(doc, block) {
        return None;
    }
    Some(sections().zip(&sorted).map(|(old, new)| place(doc, old, new)).collect())
}

fn sorted<'a>(
    doc: &TokenDocument,
    section: &'a [CommentedItem],
    rules: OrderRules,
) -> Vec<KeyedItem<'a>> {
    let mut key_of = rules.sort_keys(doc);
    let mut items: Vec<_> = section
        .iter()
        .map(|item| KeyedItem { item, key: key_of(item.index), joins_group: false })
        .collect();

    // A tie decides whether the body is sorted at all, and that must not depend on its paragraphs.
    if !section.iter().any(|item| item.is_tied) {
        keep_paragraphs_together(doc, &mut items);
        move_stranded_attributes(doc, &mut items);
    }
    mark_joining_items(doc, &mut items);
    items.sort_by_key(|keyed| keyed.key);
    items
}

/// Takes an attribute that may follow the blocks along, if a later one in its paragraph has to move above them.
///
/// ```hcl
/// disk {}
///
/// tags   = local.tags
/// vpc_id = var.vpc
/// ```
fn keep_paragraphs_together(doc: &TokenDocument, items: &mut [KeyedItem]) {
    let mut moving_paragraph = None;

    for KeyedItem { item, key, .. } in items.iter_mut().rev() {
        if doc.is_block(item.index) {
            continue;
        }
        if key.group < Group::Blocks {
            moving_paragraph = Some(item.paragraph);
        } else if key.group == Group::Blocks && moving_paragraph == Some(item.paragraph) {
            *key = SortKey::unranked(Group::Attributes);
        }
    }
}

/// Takes an attribute that may follow the blocks along with the start of its paragraph, if it would otherwise be left
/// between two blocks.
///
/// ```hcl
/// disk {}
///
/// vpc_id = var.vpc
/// tags   = local.tags
///
/// network {}
/// ```
fn move_stranded_attributes(doc: &TokenDocument, items: &mut [KeyedItem]) {
    let is_nested_block =
        |keyed: &KeyedItem| keyed.key.group == Group::Blocks && doc.is_block(keyed.item.index);
    let Some(first) = items.iter().position(is_nested_block) else { return };
    let Some(last) = items.iter().rposition(is_nested_block) else { return };

    let mut moving_paragraph = None;
    for KeyedItem { item, key, .. } in &mut items[first..last] {
        if doc.is_block(item.index) {
            moving_paragraph = None;
        } else if key.group < Group::Blocks {
            moving_paragraph = Some(item.paragraph);
        } else if key.group == Group::Blocks && moving_paragraph == Some(item.paragraph) {
            *key = SortKey::unranked(Group::Attributes);
        }
    }
}

/// Finds the items that move into Terraform's first group, and the attributes that touch a block and move up.
fn mark_joining_items(doc: &TokenDocument, items: &mut [KeyedItem]) {
    let mut lowest_group = Group::First;
    let mut follows_block = false;

    for KeyedItem { item, key, joins_group } in items {
        let is_block = doc.is_block(item.index);
        let touches_block = follows_block && !is_block && item.blank_lines == 0;
        *joins_group = key.group < lowest_group && (key.group == Group::First || touches_block);

        lowest_group = lowest_group.max(key.group);
        follows_block = is_block;
    }
}

/// Checks whether a [tied](CommentedItem::is_tied) item would end up below something else.
fn breaks_a_tie<'a>(new_order: impl Iterator<Item = &'a CommentedItem>) -> bool {
    let mut expected_position = 0;
    for item in new_order {
        if item.is_tied && item.position != expected_position {
            return true;
        }
        expected_position = item.position + 1;
    }
    false
}

/// Checks whether an attribute and a block in one body share a name. HCL 1 readers merge them in order.
fn has_shared_name(doc: &TokenDocument, block: Option<usize>) -> bool {
    let items = || doc.outline.body(block);
    let block_types: HashSet<&str> =
        items().filter(|&item| doc.is_block(item)).map(|item| doc.name(item)).collect();
    items().any(|item| !doc.is_block(item) && block_types.contains(doc.name(item)))
}

/// Puts the `new` order of a section in the lines of its `old` order. Neither is empty.
fn place(doc: &TokenDocument, old: &[CommentedItem], new: &[KeyedItem]) -> SortedSection {
    let (old_first, old_last) = (&old[0], &old[old.len() - 1]);
    let (new_first, new_last) = (new[0].item, new[new.len() - 1].item);
    let tokens = old_first.tokens.start..old_last.tokens.end;

    // The comments of an item that moves to the top must not run into the file's header.
    let joins_header = old_first.index == 0
        && new_first.index != 0
        && doc.follows_comment_line(tokens.start)
        && doc.tokens[new_first.tokens.start].kind.is_comment();

    let blank_lines = new.array_windows().map(|&[a, b]| blank_lines_between(doc, a, b));
    let items = new
        .iter()
        .zip([usize::from(joins_header)].into_iter().chain(blank_lines))
        .map(|(KeyedItem { item, .. }, blank_lines)| PlacedItem {
            index: item.index,
            tokens: item.tokens.clone(),
            blank_lines,
        })
        .collect();

    let touches_next_line = doc
        .tokens
        .get(tokens.end)
        .is_some_and(|next| !matches!(next.kind, TokenKind::Newline | TokenKind::CloseBrace));
    let ends_with_blank_line =
        new_last.index != old_last.index && new_last.needs_blank_line && touches_next_line;
    SortedSection { tokens, items, ends_with_blank_line }
}

fn blank_lines_between(
    doc: &TokenDocument,
    KeyedItem { item: above, key: key_above, .. }: KeyedItem,
    KeyedItem { item: below, key: key_below, joins_group }: KeyedItem,
) -> usize {
    if key_above.group != key_below.group && !below.is_tied {
        return 1;
    }
    if joins_group && !below.is_tied {
        return usize::from(above.needs_blank_line);
    }
    if above.position + 1 == below.position {
        return below.blank_lines;
    }

    // The items between them have moved away, and must not take the end of a paragraph along.
    let stays_apart = above.paragraph < below.paragraph
        || above.needs_blank_line
        || doc.is_multiline_block(above.index)
        || doc.is_multiline_block(below.index);
    below.blank_lines.max(usize::from(stays_apart))
}
