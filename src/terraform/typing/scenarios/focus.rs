//! The parts of a declaration that are evaluated again in a scenario.

use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::typing::checker::Checker;

/// The references in the current declaration to those of which a scenario knows more.
#[derive(Default)]
pub(in crate::terraform::typing) struct Focus {
    /// Each after the index of its file, in order.
    pub(super) references: Vec<(usize, Span)>,
    /// Whether a secret was evaluated in the declaration. An input may be one without being marked.
    pub(in crate::terraform::typing) has_secret: bool,
}

impl Focus {
    pub(super) fn on(mut references: Vec<(usize, Span)>) -> Self {
        references.sort_unstable();
        Self { references, has_secret: false }
    }
}

impl Checker<'_> {
    /// Limits the focus to what differs between the instances of a block.
    pub(super) fn focus_on_keys(&mut self) {
        if let Some(focus) = &mut self.focus {
            focus.references.clear();
        }
    }

    /// Checks whether an item has to be evaluated. In a scenario, it has to if it can have another value.
    pub(in crate::terraform::typing) fn is_in_focus(&self, item: Node<'_>) -> bool {
        let Some(Focus { references, .. }) = &self.focus else { return true };
        let extent = item.extent();
        let context = &self.context;
        let mut iterators = (context.iterators.iter().map(|iterator| &*iterator.name))
            .chain(context.each.as_ref().map(|_| "each."))
            .chain(context.index.as_ref().map(|_| "count.index"));
        let first = references
            .partition_point(|(file, span)| (*file, span.start) < (item.file, extent.start));
        references.get(first).is_some_and(|(file, span)| *file == item.file && extent.covers(*span))
            || iterators.any(|name| item.text(extent).contains(name))
    }
}
