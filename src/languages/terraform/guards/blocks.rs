//! Finds the guards of blocks, and of the attributes in them.
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   count = var.on ? 1 : 0
//!   ami   = var.image # guard: `var.on`
//!
//!   dynamic "ebs_block_device" {
//!     for_each = var.large ? [1] : []
//!     content {
//!       volume_size = 100 # guard: `var.on && var.large`
//!     }
//!   }
//! }
//! ```

use super::{Guard, GuardSource};
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::Typing;
use crate::syntax::document::Node;

/// Maximum depth of nested blocks that are searched.
const MAX_DEPTH: usize = 32;

/// The arguments that only list addresses. They are valid even if an address has no instance.
const ADDRESS_LISTS: [&str; 3] = ["depends_on", "replace_triggered_by", "ignore_changes"];

/// The module in which guards are read.
#[derive(Clone, Copy)]
pub(crate) struct GuardContext<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) sources: &'a ModuleSources<'a>,
}

impl<'a> GuardContext<'a> {
    /// Returns the condition under which `count`, `for_each` or `enabled` among the items of a block let it exist.
    pub(crate) fn block_guard(self, items: &[Node<'_>]) -> Guard {
        let guard = match items.iter().find(|item| is_repetition(**item)) {
            Some(repetition) => Guard::from_repetition(*repetition, self),
            None => Guard::default(),
        };

        // `lifecycle { enabled = var.on }`
        let lifecycle = items.iter().find(|item| item.is("lifecycle"));
        let Some(enabled) = lifecycle.and_then(|block| block.attribute("enabled")) else {
            return guard;
        };
        let Some(tree) = enabled.tree() else {
            return Guard { is_partial: true, ..guard };
        };

        let source = GuardSource { file: enabled.file, tree: &tree };
        guard.with_condition(source, tree.expression(), true, self)
    }

    /// Returns the attributes of a declaration with their guards. Skips the items that `is_wanted` rejects.
    pub(crate) fn guarded_attributes(
        self,
        declaration: &Declaration,
        is_wanted: fn(Node<'_>) -> bool,
    ) -> Vec<(Node<'a>, Guard)> {
        if declaration.variable().is_some() {
            return Vec::new();
        }
        if !self.sources.nodes(declaration).any(is_wanted) {
            return Vec::new();
        }

        let mut pending = if declaration.symbol.kind == SymbolKind::Local {
            // The last definition overrides the others.
            let definition = self.sources.nodes(declaration).last();
            Vec::from_iter(definition.map(|local| (local, Guard::default())))
        } else {
            self.guard_items(self.sources.items(declaration), &Guard::default(), is_wanted)
        };

        // Each round goes one level deeper into the nested blocks.
        let mut attributes = Vec::new();
        for _ in 0..MAX_DEPTH {
            for (item, guard) in std::mem::take(&mut pending) {
                if item.is_json() {
                    continue;
                }
                let name = item.name();
                if ADDRESS_LISTS.contains(&&*name) {
                    continue;
                }

                if !item.is_block() {
                    attributes.push((item, guard));
                } else if name == "dynamic" {
                    let nested_items = item.items().iter().collect();
                    pending.extend(self.guard_items(nested_items, &guard, is_wanted));
                } else {
                    let nested_items = item.items().iter().filter(|nested| is_wanted(*nested));
                    pending.extend(nested_items.map(|nested| (nested, guard.clone())));
                }
            }
        }
        attributes
    }

    /// Pairs the wanted `items` of a block that can have `count` or `for_each` with their guards. `outer_guard` is the
    /// condition under which the block itself is evaluated.
    fn guard_items(
        self,
        items: Vec<Node<'a>>,
        outer_guard: &Guard,
        is_wanted: fn(Node<'_>) -> bool,
    ) -> Vec<(Node<'a>, Guard)> {
        let mut inner_guard = outer_guard.clone();
        inner_guard.extend(self.block_guard(&items));

        let mut guarded_items = Vec::new();
        for item in items.into_iter().filter(|item| is_wanted(*item)) {
            // `count` and `for_each` themselves are evaluated even if they give no instances.
            let guard = if is_repetition(item) { outer_guard } else { &inner_guard };
            guarded_items.push((item, guard.clone()));
        }
        guarded_items
    }
}

fn is_repetition(item: Node<'_>) -> bool {
    item.is("count") || item.is("for_each")
}
