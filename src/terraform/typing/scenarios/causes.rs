//! Finds the inputs that cause a mistake in a scenario, for notes such as "`size` is set here".

use super::scenario::{Layer, Scenario, quoted_path};
use crate::analysis::WithoutValues;
use crate::db::Files;
use crate::diagnostic::{Location, Related, RelatedFile};
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Role, Sources, SymbolKind};
use crate::terraform::typing::cycles::{Edge, Graph};
use crate::types::StepBudget;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of variables that are shown for one mistake.
const MAX_CAUSES: usize = 2;

/// The search for the variables behind an expression, along the references between declarations.
pub(super) struct Causes<'a> {
    pub(super) sources: &'a Sources<'a>,
    pub(super) graph: &'a Graph,
    pub(super) budget: &'a StepBudget,
    pub(super) files: Files<'a>,
    pub(super) scenario: &'a Scenario,
    /// Checks whether the declaration with an id is [refined](super#terms) in the scenario.
    pub(super) is_refined: &'a dyn Fn(DeclarationId) -> bool,
    /// Whether the declaration handles a secret. Any of its inputs may then be secret, so the excerpts of
    /// other files are shown without values.
    pub(super) has_secret: bool,
}

impl<'a> Causes<'a> {
    /// Returns the places of the inputs from which the expression at `span` in `file` is computed.
    pub(super) fn of(&self, declaration: &Declaration, file: FileId, span: Span) -> Vec<Related> {
        // Each mistake needs a search of the references, of which one block can have thousands.
        if self.budget.is_exhausted() {
            return Vec::new();
        }

        let mut direct_causes = self.direct_causes(declaration, file, span);
        if declaration.variable().is_some() {
            direct_causes.insert(0, declaration.id);
        }

        let module = self.sources.module;
        let reported_in = &module.files[file].path;
        let behind = self.declarations_behind(direct_causes);
        let of_kind = |kind| {
            let all = behind.iter().map(|id| &module.declarations[*id]);
            all.filter(move |found| found.symbol.kind == kind)
        };

        // A value that is written for this scenario explains more than a default.
        let mut variables: Vec<&Declaration> = of_kind(SymbolKind::Variable).collect();
        variables.sort_by_key(|variable| self.scenario.given(variable.id).is_none());
        variables.truncate(MAX_CAUSES);

        let origins = variables.iter().map(|variable| self.origin(variable, reported_in));
        let outer_inputs = variables.iter().flat_map(|variable| self.outer_inputs(variable));
        let call = of_kind(SymbolKind::Module).next().map(|call| self.call(call, reported_in));
        let has_input = !behind.is_empty() || !self.graph.workspace_uses(declaration.id).is_empty();
        let environment = self.environment().filter(|_| has_input);
        origins.chain(outer_inputs).chain(call).chain(environment).collect()
    }

    /// Returns the place in the configuration that declares the environment.
    fn environment(&self) -> Option<Related> {
        let declared = self.scenario.declared.as_ref()?;
        let Location { file, span } = declared.location.clone()?;
        Some(Related { file, span, message: format!("in environment `{}`", declared.name) })
    }

    /// Returns the place of a call whose outputs or instances are a cause.
    fn call(&self, call: &Declaration, reported_in: &Path) -> Related {
        let path = &self.sources.module.files[call.file].path;
        Related {
            file: (path != reported_in).then(|| self.related_file(path)),
            span: call.header,
            message: "the value comes from this call".to_owned(),
        }
    }

    /// Returns the place from which a variable gets its value: where it is set, the call that does not set
    /// it, or its own declaration.
    fn origin(&self, variable: &Declaration, reported_in: &Path) -> Related {
        let name = variable.symbol.name();
        let declared_in = &self.sources.module.files[variable.file].path;
        let (path, span, mut message) =
            match (self.scenario.given(variable.id), self.scenario.layers.last()) {
                (Some((_, layer)), _) if layer.is_inline() => {
                    let setting = if self.environment().is_some() { "variables" } else { "--var" };
                    (declared_in, variable.name, format!("`{name}` is set by `{setting}`"))
                }
                (Some((given, layer)), _) => {
                    (&layer.path, given.name_span, format!("`{name}` is set here"))
                }
                (None, Some(Layer { path, call: Some(call), .. })) => {
                    (path, call.block().header, format!("this call leaves `{name}` at its default"))
                }
                (None, _) => (declared_in, variable.name, format!("`{name}` has its default")),
            };

        if let Some(environment) = &self.scenario.environment
            && environment != path
        {
            message = format!("{message}, with {}", quoted_path(environment, self.files));
        }
        Related { file: (path != reported_in).then(|| self.related_file(path)), span, message }
    }

    /// Returns the inputs of the callers that are passed on to a variable, from the nearest to that of the root.
    fn outer_inputs(&self, variable: &Declaration) -> Vec<Related> {
        let mut places = Vec::new();
        let mut current = self.scenario.given(variable.id);

        while let Some((argument, Layer { call: Some(call), .. })) = current
            && let Some((variable, given, layer)) = call.input_behind(argument)
            && !layer.is_inline()
        {
            let message = format!("`{}` is set here", variable.symbol.name());
            places.push(Related {
                file: Some(self.related_file(&layer.path)),
                span: given.name_span,
                message,
            });
            current = Some((given, layer));
        }
        places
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
            edge.is_in_repetition()
                || self.attribute_around(edge).is_some_and(|around| around.extent().covers(span))
        };
        let distance = |edge: &&Edge| edge.span.end.abs_diff(span.start);
        Vec::from_iter(references().filter(is_related).min_by_key(distance).map(Edge::target))
    }

    /// Returns the declarations in `queue`, followed by those that their values are computed from.
    fn declarations_behind(&self, mut queue: Vec<DeclarationId>) -> Vec<DeclarationId> {
        let kind = |id: DeclarationId| self.sources.module.declarations[id].symbol.kind;
        let mut seen = HashSet::default();
        queue.retain(|id| seen.insert(*id));

        let mut visited = 0;
        while let Some(&id) = queue.get(visited) {
            for edge in self.references(id) {
                // A scenario only knows the instance keys of a resource, so only the references in its
                // `count` or `for_each` can be causes.
                let is_needed = matches!(kind(id), SymbolKind::Local | SymbolKind::Module)
                    || edge.is_in_repetition();
                if is_needed && seen.insert(edge.target()) {
                    queue.push(edge.target());
                }
            }
            visited += 1;
        }
        queue
    }

    /// Returns the references from a declaration to refined declarations, and spends steps of the budget.
    fn references(&self, id: DeclarationId) -> impl Iterator<Item = &Edge> {
        let all = self.graph.references(id);
        self.budget.spend(1 + all.len());
        all.iter().filter(|edge| edge.uses_value() && (self.is_refined)(edge.target()))
    }

    fn attribute_around(&self, edge: &Edge) -> Option<Node<'a>> {
        self.sources.valid_document(edge.file)?.attribute_at(edge.span)
    }

    fn related_file(&self, path: &Path) -> Arc<RelatedFile> {
        // The secrets in a file of values are only known if it has the usual extension.
        let mut declared = self.scenario.declared.iter().flat_map(|declared| &declared.sources);
        let is_unusual = declared.any(|source| source.path() == Some(path))
            && Role::of_file(path) != Role::Values;

        if self.has_secret || is_unusual {
            Arc::clone(&self.files.get::<WithoutValues>(path).0)
        } else {
            self.files.get(path)
        }
    }
}
