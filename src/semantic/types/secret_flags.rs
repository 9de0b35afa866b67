//! The arguments that make the value of a variable or an output secret, in any language.

use super::constant_bool;
use crate::suggest::similar_name;
use crate::syntax::document::{Document, Node};

/// The names of these arguments.
pub(crate) const SECRET_FLAGS: [&str; 2] = ["sensitive", "ephemeral"];

/// Checks whether a block sets one of the [`SECRET_FLAGS`] to anything but `false`, or [may be meant to](may_hide_secret_flag).
pub(crate) fn has_secret_flag(block: Node<'_>) -> bool {
    let is_flag = |item: &Node<'_>| SECRET_FLAGS.iter().any(|name| item.is(name));
    may_hide_secret_flag(block)
        || block.items().iter().filter(is_flag).any(|flag| constant_bool(flag) != Some(false))
}

/// Checks whether a block has a syntax error, or a misspelling of one of the [`SECRET_FLAGS`].
pub(crate) fn may_hide_secret_flag(block: Node<'_>) -> bool {
    // The first letter spares the usual arguments a comparison.
    let is_misspelled_flag = |name: &str| {
        name.starts_with(['s', 'S', 'e', 'E'])
            && !SECRET_FLAGS.contains(&name)
            && similar_name(name, &SECRET_FLAGS).is_some()
    };
    block.is_broken() || block.items().iter().any(|item| is_misspelled_flag(&item.name()))
}

/// Returns the `variable` blocks of a document that are sensitive or ephemeral.
pub(crate) fn secret_variables(document: Document<'_>) -> impl Iterator<Item = Node<'_>> {
    document.top_level().blocks("variable", 1).filter(|variable| has_secret_flag(*variable))
}
