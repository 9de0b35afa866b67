//! Follows the references from an expression to the declarations that its value is computed from.

use super::CauseFinder;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::cycles::DependencyEdge;
use foldhash::HashSet;

impl<'a> CauseFinder<'a> {
    /// Returns the refined declarations behind the expression at a span of a declaration, starting with the nearest.
    pub(super) fn declarations_behind(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&'a Declaration> {
        let declarations = &self.sources.module.declarations;

        // A mistake in a variable is due to the value of the variable itself.
        let mut queue = Vec::new();
        if declaration.variable().is_some() {
            queue.push(declaration.id);
        }
        queue.extend(self.direct_causes(declaration, file, span));

        let mut queued_ids = HashSet::default();
        queue.retain(|id| queued_ids.insert(*id));

        let mut position = 0;
        while let Some(&id) = queue.get(position) {
            // A scenario only knows the instance keys of a resource, so only the references in its
            // `count` or `for_each` can be causes.
            let passes_values_on =
                matches!(declarations[id].symbol.kind, SymbolKind::Local | SymbolKind::Module);

            for reference in self.refined_references(id) {
                let is_cause = passes_values_on || reference.is_in_repetition();
                if is_cause && queued_ids.insert(reference.target()) {
                    queue.push(reference.target());
                }
            }
            position += 1;
        }
        queue.into_iter().map(|id| &declarations[id]).collect()
    }

    /// Returns the refined declarations that the expression at a span refers to.
    ///
    /// An expression without such a reference still gets its value from somewhere, as `each.value` does. So the
    /// fallback is the target of the nearest reference in the same attribute, or in `count` or `for_each`.
    fn direct_causes(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<DeclarationId> {
        let direct_targets: Vec<DeclarationId> = self
            .refined_references(declaration.id)
            .filter(|reference| reference.file == file && span.covers(reference.span))
            .map(DependencyEdge::target)
            .collect();
        if !direct_targets.is_empty() {
            return direct_targets;
        }

        let is_in_same_attribute = |reference: &DependencyEdge| {
            self.attribute_at(file, reference.span)
                .is_some_and(|attribute| attribute.extent().covers(span))
        };
        let nearest = self
            .refined_references(declaration.id)
            .filter(|reference| reference.file == file)
            .filter(|reference| reference.is_in_repetition() || is_in_same_attribute(reference))
            .min_by_key(|reference| reference.span.end.abs_diff(span.start));
        Vec::from_iter(nearest.map(DependencyEdge::target))
    }

    /// Returns the references from a declaration to refined declarations, and spends steps of the budget.
    fn refined_references(&self, id: DeclarationId) -> impl Iterator<Item = &DependencyEdge> {
        let references = self.graph.references(id);
        self.budget.spend(1 + references.len());

        references
            .iter()
            .filter(|reference| reference.uses_value() && (self.is_refined)(reference.target()))
    }

    pub(super) fn attribute_at(&self, file: FileId, span: Span) -> Option<Node<'a>> {
        self.sources.valid_document(file)?.attribute_at(span)
    }
}
