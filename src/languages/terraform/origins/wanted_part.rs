//! Tracks which part of an expression the search for origins is after.
//!
//! To find the origin of `local.group.id`, the search enters the definition of `local.group`, and wants its part `id`.

use super::{EnteredValue, SelectedName};
use crate::span::Span;
use hcl_edit::Decorated;
use hcl_edit::expr::TraversalOperator;
use std::sync::Arc;

/// The part of an expression that is searched for.
#[derive(Clone)]
pub(super) struct WantedPart {
    /// The names that are still to be selected.
    pub(super) path: Vec<SelectedName>,
    /// Whether a `null` in the wanted part would become the whole result. It does not if the part is an element of a
    /// collection, or if the code tests for `null`.
    pub(super) keeps_null: bool,
}

impl WantedPart {
    /// The whole value.
    pub(super) const WHOLE: Self = Self { path: Vec::new(), keeps_null: true };

    /// Returns what is wanted of the start of a traversal with these `steps`. If `id` is wanted of `a.b[0]`, then
    /// `b.id` is wanted of `a`.
    pub(super) fn with_steps(
        &self,
        value: EnteredValue<'_>,
        steps: &[Decorated<TraversalOperator>],
    ) -> Self {
        let file = value.file();

        let mut path = Vec::with_capacity(steps.len() + self.path.len());
        for step in steps {
            if let TraversalOperator::GetAttr(name) = step.value() {
                path.push(SelectedName {
                    name: name.as_str().into(),
                    file: Arc::clone(&file),
                    span: value.tree.span_of(name),
                    is_uneditable: false,
                });
            }
        }

        path.extend_from_slice(&self.path);
        Self { path, ..*self }
    }

    /// Returns what is wanted of `map` in `lookup(map, "name")`. The `span` of the key may include quotes.
    pub(super) fn with_key(&self, value: EnteredValue<'_>, name: &str, span: Span) -> Self {
        let key = SelectedName { name: name.into(), file: value.file(), span, is_uneditable: true };

        let mut wanted = self.clone();
        wanted.path.insert(0, key);
        wanted
    }

    /// Returns the name at an index of the path, or an empty string after its end.
    pub(super) fn name_at(&self, index: usize) -> &str {
        self.path.get(index).map_or("", |selected| &selected.name)
    }

    /// Returns what is wanted after the first `count` names have been selected.
    pub(super) fn skip_names(&self, count: usize) -> Self {
        Self { path: self.path.iter().skip(count).cloned().collect(), ..*self }
    }

    pub(super) fn without_null(&self) -> Self {
        Self { keeps_null: false, ..self.clone() }
    }

    /// Returns what is wanted of each element of a collection.
    pub(super) fn for_elements(&self) -> Self {
        if self.path.is_empty() { self.without_null() } else { self.clone() }
    }

    /// Records that the rest of the search is in another module than the names that are still to be selected.
    pub(super) fn cross_module_boundary(mut self) -> Self {
        for selected in &mut self.path {
            selected.is_uneditable = true;
        }
        self
    }
}
