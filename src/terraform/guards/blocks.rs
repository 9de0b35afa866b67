//! The guards of blocks, and of the attributes in them.

use super::{Guard, GuardSource};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::terraform::typing::Typing;

/// Maximum depth of nested blocks that are searched.
const MAX_DEPTH: usize = 32;

/// The items that name instances without needing them.
const ADDRESS_LISTS: [&str; 3] = ["depends_on", "replace_triggered_by", "ignore_changes"];

/// The module in which guards are read.
#[derive(Clone, Copy)]
pub(crate) struct GuardContext<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) sources: &'a ModuleSources<'a>,
}

impl<'a> GuardContext<'a> {
    /// Returns the condition under which `count`, `for_each` or `enabled` among the items of a block let it exist.
    pub(crate) fn of_block(self, items: &[Node<'_>]) -> Guard {
        let guard = match items.iter().find(|item| is_repetition(**item)) {
            Some(repetition) => Guard::of_count(*repetition, self),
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
        guard.and(source, tree.expression(), true, self)
    }

    /// Returns the attributes of a declaration with their guards. Skips the items that `is_wanted` rejects.
    pub(crate) fn attributes(
        self,
        declaration: &Declaration,
        is_wanted: fn(Node<'_>) -> bool,
    ) -> Vec<(Node<'a>, Guard)> {
        if declaration.variable().is_some() || !self.sources.nodes(declaration).any(is_wanted) {
            return Vec::new();
        }

        let mut pending = if declaration.symbol.kind == SymbolKind::Local {
            // The last definition overrides the others.
            let last = self.sources.nodes(declaration).last();
            Vec::from_iter(last.map(|local| (local, Guard::default())))
        } else {
            self.in_repeated_block(self.sources.items(declaration), &Guard::default(), is_wanted)
        };

        // Each round goes one level deeper into the nested blocks.
        let mut attributes = Vec::new();
        for _ in 0..MAX_DEPTH {
            for (item, guard) in std::mem::take(&mut pending) {
                let name = item.name();
                if item.is_json() || ADDRESS_LISTS.contains(&&*name) {
                    continue;
                }

                if !item.is_block() {
                    attributes.push((item, guard));
                } else if name == "dynamic" {
                    let nested_items = item.items().iter().collect();
                    pending.extend(self.in_repeated_block(nested_items, &guard, is_wanted));
                } else {
                    let nested_items = item.items().iter().filter(|nested| is_wanted(*nested));
                    pending.extend(nested_items.map(|nested| (nested, guard.clone())));
                }
            }
        }
        attributes
    }

    /// Returns the wanted `items` of a block that can have `count` or `for_each`, each with its guard.
    fn in_repeated_block(
        self,
        items: Vec<Node<'a>>,
        outer: &Guard,
        is_wanted: fn(Node<'_>) -> bool,
    ) -> Vec<(Node<'a>, Guard)> {
        let mut inner = outer.clone();
        inner.extend(self.of_block(&items));

        let mut guarded_items = Vec::new();
        for item in items.into_iter().filter(|item| is_wanted(*item)) {
            // `count` and `for_each` themselves are evaluated even if they give no instances.
            let guard = if is_repetition(item) { outer } else { &inner };
            guarded_items.push((item, guard.clone()));
        }
        guarded_items
    }
}

fn is_repetition(item: Node<'_>) -> bool {
    item.is("count") || item.is("for_each")
}
