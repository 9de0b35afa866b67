//! The parts of a declaration that are evaluated again in a scenario.

use super::plans::Observed;
use super::scenario::Scenario;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::typing::checker::Checker;
use std::path::PathBuf;
use std::sync::Arc;

/// The state of the evaluation of one declaration in a scenario.
#[derive(Default)]
pub(in crate::terraform::typing) struct Focus {
    /// The file index and the span of each reference to a [refined](super#terms) declaration, sorted.
    pub(super) references: Vec<(usize, Span)>,
    /// Whether a secret was evaluated in the declaration. Its inputs may then be secret even without a mark.
    pub(in crate::terraform::typing) has_secret: bool,
    /// The values in the current instance, if a lint may ask for them.
    pub(in crate::terraform::typing) observed: Option<Observed>,
    /// See [`Scenario::callers`].
    callers: Arc<[PathBuf]>,
    /// Whether a value depends on the `callers`, which can differ between scenarios with the same inputs.
    pub(super) depends_on_callers: bool,
}

impl Focus {
    pub(super) fn on(
        mut references: Vec<(usize, Span)>,
        scenario: &Scenario,
        is_observed: bool,
    ) -> Self {
        references.sort_unstable();
        Self {
            references,
            observed: is_observed.then(Observed::default),
            callers: Arc::clone(&scenario.callers),
            ..Self::default()
        }
    }

    /// Returns the directories of the calling modules, and records that the declaration depends on them.
    pub(in crate::terraform::typing) fn read_callers(&mut self) -> &[PathBuf] {
        self.depends_on_callers = true;
        &self.callers
    }

    fn has_reference_in(&self, item: Node<'_>) -> bool {
        let extent = item.extent();
        let is_before =
            |(file, span): &(usize, Span)| (*file, span.start) < (item.file, extent.start);
        match self.references.get(self.references.partition_point(is_before)) {
            Some((file, span)) => *file == item.file && extent.covers(*span),
            None => false,
        }
    }
}

impl Checker<'_> {
    /// Takes the values in the instance that was just evaluated, and narrows the focus: for the next
    /// instance, only the items that use `each` or `count` are evaluated again.
    pub(super) fn finish_instance(&mut self) -> Observed {
        let Some(focus) = &mut self.focus else { return Observed::default() };
        focus.references.clear();
        focus.observed.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Checks whether an item has to be evaluated. In a scenario, it only has to if it refers to a refined
    /// declaration or to an iterator.
    pub(in crate::terraform::typing) fn is_in_focus(&self, item: Node<'_>) -> bool {
        match &self.focus {
            Some(focus) => focus.has_reference_in(item) || self.uses_iterator(item),
            None => true,
        }
    }

    /// Checks whether the code of an item mentions `each`, `count`, or the iterator of a `dynamic` block.
    fn uses_iterator(&self, item: Node<'_>) -> bool {
        let context = &self.context;
        (context.each.is_some() && item.has_name_in_code("each"))
            || (context.index.is_some() && item.has_name_in_code("count"))
            || context.iterators.iter().any(|iterator| item.has_name_in_code(&iterator.name))
    }
}
