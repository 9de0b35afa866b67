//! The guards of blocks, and of the attributes in them.

use super::{Guard, Source};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::typing::Typing;

/// Maximum depth of nested blocks that are searched.
const MAX_DEPTH: usize = 32;

/// The items that name instances without needing them.
const ADDRESS_LISTS: [&str; 3] = ["depends_on", "replace_triggered_by", "ignore_changes"];

/// The module in which guards are read.
#[derive(Clone, Copy)]
pub(crate) struct Guards<'a> {
    pub(crate) typing: &'a Typing,
    pub(crate) sources: &'a Sources<'a>,
}

fn is_repetition(item: Node<'_>) -> bool {
    item.is("count") || item.is("for_each")
}

impl<'a> Guards<'a> {
    /// Returns the condition under which `count`, `for_each` or `enabled` among the items of a block let it exist.
    pub(crate) fn of_block(self, items: &[Node<'_>]) -> Guard {
        let repetition = items.iter().find(|item| is_repetition(**item));
        let guard = repetition.map(|item| Guard::of_count(*item, self)).unwrap_or_default();

        let lifecycle = items.iter().find(|item| item.is("lifecycle"));
        let Some(enabled) = lifecycle.and_then(|block| block.attribute("enabled")) else {
            return guard;
        };
        match enabled.tree() {
            Some(tree) => {
                guard.and(Source { file: enabled.file, tree: &tree }, tree.expression(), true, self)
            }
            None => Guard { is_partial: true, ..guard },
        }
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

        let mut found = Vec::new();
        for _ in 0..MAX_DEPTH {
            for (item, guard) in std::mem::take(&mut pending) {
                let inner = || item.items().iter();
                match &*item.name() {
                    name if item.is_json() || ADDRESS_LISTS.contains(&name) => {}
                    _ if !item.is_block() => found.push((item, guard)),
                    "dynamic" => {
                        let items = inner().collect();
                        pending.extend(self.in_repeated_block(items, &guard, is_wanted));
                    }
                    _ => pending.extend(
                        inner().filter(|item| is_wanted(*item)).map(|item| (item, guard.clone())),
                    ),
                }
            }
        }
        found
    }

    fn in_repeated_block(
        self,
        items: Vec<Node<'a>>,
        outer: &Guard,
        is_wanted: fn(Node<'_>) -> bool,
    ) -> Vec<(Node<'a>, Guard)> {
        let mut inner = outer.clone();
        inner.extend(self.of_block(&items));

        // `count` and `for_each` themselves are evaluated even if they give no instances.
        let wanted = items.into_iter().filter(|item| is_wanted(*item));
        wanted
            .map(|item| (item, if is_repetition(item) { outer } else { &inner }.clone()))
            .collect()
    }
}
