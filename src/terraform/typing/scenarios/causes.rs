//! The inputs that a mistake in a scenario is due to.

use super::scenario::{Layer, Scenario, quoted_path};
use crate::analysis::WithoutValues;
use crate::diagnostic::{Related, RelatedFile};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::checker::{Checker, Finding};
use crate::terraform::typing::cycles::Edge;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of variables that are shown for one mistake.
const MAX_CAUSES: usize = 2;

pub(super) struct Causes<'a, 'm> {
    pub(super) checker: &'a Checker<'m>,
    pub(super) scenario: &'a Scenario,
    /// Whether the scenario knows more of the declaration with an id than the types do.
    pub(super) is_refined: &'a dyn Fn(usize) -> bool,
}

impl<'m> Causes<'_, 'm> {
    /// Adds the places of the inputs to a mistake in a declaration.
    pub(super) fn add_to(&self, finding: &mut Finding, declaration: &Declaration) {
        // Each mistake needs a search of the references, of which one block can have thousands.
        if self.checker.budget.is_exhausted() {
            return;
        }

        let declarations = &self.checker.module.declarations;
        let own = declaration.variable().map(|_| declaration.id);
        let mut variables =
            self.variables_behind(own.into_iter().chain(self.suspects(finding, declaration)));
        // A value that is written for this scenario explains more than a default.
        variables.sort_by_key(|id| self.scenario.given(*id).is_none());
        variables.truncate(MAX_CAUSES);
        let with =
            |path: &Path| match self.scenario.environment.as_deref().filter(|other| *other != path)
            {
                Some(environment) => {
                    format!(", with {}", quoted_path(environment, self.checker.files))
                }
                None => String::new(),
            };
        let mut places = Vec::new();
        for variable in variables.iter().map(|id| &declarations[*id]) {
            let name = variable.symbol.name();
            let own_file = &self.checker.module.files[variable.file].path;
            places.push(match (self.scenario.given(variable.id), self.scenario.layers.last()) {
                (Some((given, Layer { path, .. })), _) => {
                    (path, given.name_span, format!("`{name}` is set here{}", with(path)))
                }
                (None, Some(Layer { path, call: Some((_, header)), .. })) => (
                    path,
                    *header,
                    format!("this call leaves `{name}` at its default{}", with(path)),
                ),
                (None, _) => {
                    (own_file, variable.name, format!("`{name}` has its default{}", with(own_file)))
                }
            });
        }
        let reported_in = &self.checker.module.files[finding.file].path;
        let related = places.into_iter().map(|(path, span, message)| Related {
            file: (path != reported_in).then(|| self.related_file(path)),
            span,
            message,
        });
        finding.diagnostic.related.extend(related);
    }

    /// Returns the declarations that the failing expression refers to. If there are none, it is the
    /// nearest one that its attribute or the repetition of its block refers to.
    fn suspects(&self, finding: &Finding, declaration: &Declaration) -> Vec<usize> {
        let span = finding.diagnostic.span;
        let references =
            || self.references(declaration.id).filter(|edge| edge.file == finding.file);
        let inside: Vec<usize> =
            references().filter(|edge| span.covers(edge.span)).map(Edge::target).collect();
        if !inside.is_empty() {
            return inside;
        }
        let is_related = |edge: &&Edge| {
            self.is_in_repetition(edge)
                || self.attribute_around(edge).is_some_and(|own| own.extent().covers(span))
        };
        let nearest =
            references().filter(is_related).min_by_key(|edge| edge.span.end.abs_diff(span.start));
        nearest.map(Edge::target).into_iter().collect()
    }

    /// Returns the variables that the values of declarations are computed from, the nearest first.
    fn variables_behind(&self, start: impl Iterator<Item = usize>) -> Vec<usize> {
        let mut seen = HashSet::default();
        let mut queue: Vec<usize> = start.filter(|id| seen.insert(*id)).collect();
        let kind = |id: usize| self.checker.module.declarations[id].symbol.kind;
        let mut visited = 0;
        while let Some(&id) = queue.get(visited) {
            // Of a block, a scenario only knows the keys.
            let needed = self
                .references(id)
                .filter(|edge| kind(id) == SymbolKind::Local || self.is_in_repetition(edge));
            queue.extend(needed.map(Edge::target).filter(|target| seen.insert(*target)));
            visited += 1;
        }
        queue.retain(|id| kind(*id) == SymbolKind::Variable);
        queue
    }

    /// Returns the references of a declaration to those of which the scenario knows more.
    fn references(&self, id: usize) -> impl Iterator<Item = &Edge> {
        let all = self.checker.graph.references(id);
        self.checker.budget.spend(1 + all.len());
        all.iter().filter(|edge| (self.is_refined)(edge.target()))
    }

    fn attribute_around(&self, edge: &Edge) -> Option<Node<'m>> {
        self.checker.sources.valid_document(edge.file)?.attribute_at(edge.span)
    }

    fn is_in_repetition(&self, edge: &Edge) -> bool {
        self.attribute_around(edge)
            .is_some_and(|attribute| attribute.is("count") || attribute.is("for_each"))
    }

    /// Returns the file of an input. If the declaration handles a secret, any of its inputs may be one.
    fn related_file(&self, path: &Path) -> Arc<RelatedFile> {
        let files = self.checker.files;
        if self.checker.focus.as_ref().is_some_and(|focus| focus.has_secret) {
            Arc::clone(&files.get::<WithoutValues>(path).0)
        } else {
            files.get(path)
        }
    }
}
