//! Follows the references from an expression to the declarations that its value is computed from.

use super::Causes;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::cycles::Edge;
use foldhash::HashSet;

impl<'a> Causes<'a> {
    /// Returns the refined declarations behind the expression at a span of a declaration, starting with the nearest.
    pub(super) fn declarations_behind(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<&'a Declaration> {
        let declarations = &self.sources.module.declarations;
        let mut queue = Vec::from_iter(declaration.variable().map(|_| declaration.id));
        queue.extend(self.direct_causes(declaration, file, span));

        let mut seen = HashSet::default();
        queue.retain(|id| seen.insert(*id));

        let mut visited = 0;
        while let Some(&id) = queue.get(visited) {
            for edge in self.references(id) {
                // A scenario only knows the instance keys of a resource, so only the references in its
                // `count` or `for_each` can be causes.
                let is_needed =
                    matches!(declarations[id].symbol.kind, SymbolKind::Local | SymbolKind::Module)
                        || edge.is_in_repetition();
                if is_needed && seen.insert(edge.target()) {
                    queue.push(edge.target());
                }
            }
            visited += 1;
        }
        queue.into_iter().map(|id| &declarations[id]).collect()
    }

    /// Returns the refined declarations that the expression at a span refers to. If there are none, returns
    /// the target of the nearest reference in the same attribute, or in `count` or `for_each`.
    fn direct_causes(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<DeclarationId> {
        let references = || self.references(declaration.id).filter(|edge| edge.file == file);
        let inside: Vec<DeclarationId> =
            references().filter(|edge| span.covers(edge.span)).map(Edge::target).collect();
        if !inside.is_empty() {
            return inside;
        }

        let is_related = |edge: &&Edge| {
            let around = || self.attribute_at(edge.file, edge.span);
            edge.is_in_repetition() || around().is_some_and(|found| found.extent().covers(span))
        };
        let distance = |edge: &&Edge| edge.span.end.abs_diff(span.start);
        Vec::from_iter(references().filter(is_related).min_by_key(distance).map(Edge::target))
    }

    /// Returns the references from a declaration to refined declarations, and spends steps of the budget.
    fn references(&self, id: DeclarationId) -> impl Iterator<Item = &Edge> {
        let all = self.graph.references(id);
        self.budget.spend(1 + all.len());
        all.iter().filter(|edge| edge.uses_value() && (self.is_refined)(edge.target()))
    }

    pub(super) fn attribute_at(&self, file: FileId, span: Span) -> Option<Node<'a>> {
        self.sources.valid_document(file)?.attribute_at(span)
    }
}
