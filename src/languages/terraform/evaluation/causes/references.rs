//! Follows the references from an expression to the declarations that its value is computed from.
//!
//! Only *refined* declarations count: those whose value is more precise with the current inputs than without any.
//!
//! ```hcl
//! # With `size = 2` in `prod.tfvars`:
//! locals {
//!   total  = var.size * local.factor # refined, like `var.size`
//!   factor = 4                       # not refined, since it is the same for all inputs
//! }
//! ```
//!
//! The declarations behind `local.total + 1` are then `local.total` and `var.size`.

use super::CauseFinder;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::dependencies::cycles::DependencyEdge;
use crate::span::Span;
use crate::syntax::document::Node;
use indexmap::IndexSet;

impl<'a> CauseFinder<'a> {
    /// Returns the refined declarations behind the expression at a span of a declaration, starting with the nearest.
    pub(super) fn declarations_behind(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&'a Declaration> {
        let declarations = &self.sources.module.declarations;

        let mut causes = IndexSet::<DeclarationId, foldhash::fast::RandomState>::default();

        // A mistake in a variable is due to the value of the variable itself.
        if declaration.variable().is_some() {
            causes.insert(declaration.id);
        }
        causes.extend(self.direct_causes(declaration, file, span));

        // A breadth-first search, in which the causes after the visited ones are the queue.
        let mut visited = Vec::new();
        while let Some(&id) = causes.get_index(visited.len()) {
            self.spend_on_references(id);
            causes.extend(self.causes_of_value(&declarations[id]));
            visited.push(&declarations[id]);
        }
        visited
    }

    /// Returns the refined declarations from which the value of a declaration is directly computed.
    fn causes_of_value(&self, declaration: &Declaration) -> impl Iterator<Item = DeclarationId> {
        // Of a resource, only the instance keys are known. So only the references in its `count` or `for_each` can be
        // causes.
        let passes_values_on =
            matches!(declaration.symbol.kind, SymbolKind::Local | SymbolKind::Module);

        self.refined_references(declaration.id)
            .filter(move |reference| passes_values_on || reference.is_in_repetition())
            .map(DependencyEdge::target)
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
        self.spend_on_references(declaration.id);
        let direct_targets: Vec<DeclarationId> = self
            .refined_references(declaration.id)
            .filter(|reference| reference.file == file && span.covers(reference.span))
            .map(DependencyEdge::target)
            .collect();
        if !direct_targets.is_empty() {
            return direct_targets;
        }

        self.spend_on_references(declaration.id);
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

    /// Spends the steps of the budget for one pass over the references of a declaration.
    fn spend_on_references(&self, id: DeclarationId) {
        self.budget.spend(1 + self.graph.references(id).len());
    }

    /// Returns the references from a declaration to refined declarations.
    fn refined_references(&self, id: DeclarationId) -> impl Iterator<Item = &DependencyEdge> {
        self.graph
            .references(id)
            .iter()
            .filter(|reference| reference.uses_value() && (self.is_refined)(reference.target()))
    }

    pub(super) fn attribute_at(&self, file: FileId, span: Span) -> Option<Node<'a>> {
        self.sources.valid_document(file)?.attribute_at(span)
    }
}
