//! Reads the `ignore_changes` in the `lifecycle` block of a resource.

use super::address::{AddressStep, ObjectAddress};
use crate::syntax::document::{Node, ValueRef};

/// Checks whether `ignore_changes` may cover the item `name` or a part of it, as `tags["Date"]` does for `tags`.
pub(crate) fn may_cover(ignore_changes: Node<'_>, name: &str) -> bool {
    // A value that is not a list, such as `all`, may cover anything. So may an entry such as `"*"`.
    let Some(entries) = ignore_changes.elements() else { return true };

    let mut paths = entries.into_iter().map(|entry| parse_entry(ignore_changes, entry));
    paths.any(|path| path.is_none_or(|path| path.name(0) == Some(name)))
}

/// Returns the name in an `entry` of `ignore_changes` that covers a whole item, such as `tags`.
pub(crate) fn whole_item_name(ignore_changes: Node<'_>, entry: ValueRef<'_>) -> Option<String> {
    match &parse_entry(ignore_changes, entry)?.steps[..] {
        [AddressStep::Name(name)] => Some(name.clone()),
        _ => None,
    }
}

fn parse_entry(ignore_changes: Node<'_>, entry: ValueRef<'_>) -> Option<ObjectAddress> {
    ObjectAddress::of(ignore_changes.document().text(), entry.without_parentheses())
}
