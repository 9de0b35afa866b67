//! Renames the iterator of a `dynamic` block, or replaces it with the variables of a `for` expression.
//!
//! ```hcl
//! dynamic "rule" {
//!   for_each = var.ports
//!   content {
//!     port = rule.value # `rule` is the iterator
//!   }
//! }
//! ```

use super::error::{MigrationError, MigrationResult};
use super::item::selections_in;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::syntax::document::{DynamicNode, Node};
use crate::syntax::selections::{SelectionChain, loop_variables};

/// Returns the edits that rename the iterator of a block whose label changes to `new_name`.
pub(super) fn rename_iterator(
    dynamic: &DynamicNode<'_>,
    new_name: &str,
) -> MigrationResult<Vec<Edit>> {
    // With `iterator = name`, the name does not depend on the label.
    if dynamic.block.attribute("iterator").is_some() || dynamic.iterator == new_name {
        return Ok(Vec::new());
    }

    let Some(uses) = iterator_uses(dynamic) else { return Err(not_renamable(dynamic)) };
    if !is_free_name(dynamic, new_name) {
        return Err(not_renamable(dynamic));
    }

    let roots = uses.into_iter().filter_map(|selection| selection.root);
    Ok(roots.map(|root| Edit::replace(root.span, new_name)).collect())
}

/// The variables of a `for` expression that replace the iterator of a `dynamic` block.
pub(super) struct IteratorVariables {
    /// The text between `for` and `in`.
    pub(super) names: String,
    /// The edits that write the variables in place of `ITERATOR.key` and `ITERATOR.value`.
    pub(super) edits: Vec<Edit>,
}

impl IteratorVariables {
    pub(super) fn new(dynamic: &DynamicNode<'_>) -> MigrationResult<Self> {
        Self::choose(dynamic).ok_or_else(|| not_renamable(dynamic))
    }

    fn choose(dynamic: &DynamicNode<'_>) -> Option<Self> {
        let uses = iterator_uses(dynamic)?;
        let has_key = uses.iter().any(|selection| selection.has_step(0, "key"));

        let key = variable_name(dynamic, "key")?;
        let value = variable_name(dynamic, if has_key { "value" } else { "item" })?;

        let mut edits = Vec::new();
        for selection in &uses {
            let root = selection.root.as_ref()?;
            let span = root.span.to(selection.step(0)?.span);

            // Other spellings, such as `rule["key"]`, have delimiters outside of the span.
            let variable = match dynamic.block.text(span).strip_prefix(&*dynamic.iterator)? {
                ".key" => &key,
                ".value" => &value,
                _ => return None,
            };
            edits.push(Edit::replace(span, variable));
        }

        let names = if has_key { format!("{key}, {value}") } else { value };
        Some(Self { names, edits })
    }
}

/// Returns an available name for a loop variable: a `short_name` such as `key`, or else `rule_key`.
fn variable_name(dynamic: &DynamicNode<'_>, short_name: &str) -> Option<String> {
    let is_available = |name: &str| dynamic.iterator == name || is_free_name(dynamic, name);

    // In nested loops, only the names of the iterators are known to differ.
    let content = dynamic.block.items().find("content")?;
    let has_nested_blocks = content.items().iter().any(Node::is_block);
    if !has_nested_blocks && is_available(short_name) {
        return Some(short_name.to_owned());
    }

    let long_name = format!("{}_{short_name}", dynamic.iterator);
    is_available(&long_name).then_some(long_name)
}

fn not_renamable(dynamic: &DynamicNode<'_>) -> MigrationError {
    MigrationError::for_item(dynamic.block, ItemProblem::IteratorNotRenamable)
}

/// Returns the uses of the iterator in the `content` of a `dynamic` block. Returns `None` if `labels` may use
/// the iterator too, or if a nested loop hides it.
fn iterator_uses(dynamic: &DynamicNode<'_>) -> Option<Vec<SelectionChain>> {
    let content = dynamic.block.items().find("content")?;
    if dynamic.block.attribute("labels").is_some() || binds_name(content, &dynamic.iterator) {
        return None;
    }

    let mut uses = selections_in(content)?;
    uses.retain(|selection| selection.root_named(&dynamic.iterator).is_some());
    Some(uses)
}

/// Checks whether a name has no meaning yet in the `content` of a `dynamic` block.
fn is_free_name(dynamic: &DynamicNode<'_>, name: &str) -> bool {
    let Some(content) = dynamic.block.items().find("content") else { return false };
    let Some(selections) = selections_in(content) else { return false };

    !binds_name(content, name)
        && selections.iter().all(|selection| selection.root_named(name).is_none())
}

/// Checks whether an iterator or the variable of a loop in a block has this name.
fn binds_name(block: Node<'_>, name: &str) -> bool {
    block.items().iter().any(|item| match item.tree() {
        Some(tree) => loop_variables(&tree).iter().any(|variable| variable == name),
        None => {
            item.dynamic_blocks().any(|dynamic| dynamic.iterator == name) || binds_name(item, name)
        }
    })
}
