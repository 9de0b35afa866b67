//! Puts the unformatted code of a migration into a block, in the place where people would write it.

use super::fragment::formatted;
use super::item::extent_with_comments;
use super::setting::SettingParent;
use crate::diagnostic::edit::Edit;
use crate::syntax::document::{Document, Node};
use crate::syntax::edit::{Comments, NewItems, Position, Spacing};

/// The items that come last in a block by convention.
const LAST_ITEMS: [&str; 2] = ["lifecycle", "depends_on"];

/// Returns the edit that replaces an item and its comments with `code`.
pub(super) fn replace_item(item: Node<'_>, code: &str) -> Option<Edit> {
    item.document().edit(extent_with_comments(item)).replace(formatted(code)?)
}

/// Returns the edits that add `code` at the end of a block or a file, but before its [`LAST_ITEMS`].
pub(super) fn append_to_body(
    parent: SettingParent<'_>,
    code: &str,
    spacing: Spacing,
) -> Option<Vec<Edit>> {
    let code = [formatted(code)?];
    let items: Vec<_> = parent.items().iter().collect();
    let next_item =
        items.iter().rev().take_while(|item| LAST_ITEMS.contains(&&*item.name())).last();

    match (next_item, parent) {
        (Some(next_item), _) => {
            next_item.edit().insert_before(NewItems::new(code, Spacing::BlankLine))
        }
        (None, SettingParent::Block(block)) => {
            block.edit().insert(NewItems::new(code, spacing), Position::End)
        }
        (None, SettingParent::File(document)) => document.append(NewItems::new(code, spacing)),
    }
}

/// Returns the edits that remove `items` of one body with their comments.
pub(super) fn remove_items(document: Document<'_>, items: &[Node<'_>]) -> Option<Vec<Edit>> {
    document.remove_all(items.iter().map(|item| item.extent()), Comments::TakeAlong)
}
