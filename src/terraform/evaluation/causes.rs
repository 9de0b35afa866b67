//! Finds the inputs that cause a mistake in a scenario, for notes such as "`size` is set here".

use super::entries::Steps;
use super::scenario::{Layer, Scenario, quoted_path};
use crate::analysis::WithoutValues;
use crate::db::Files;
use crate::db::ParsedFile;
use crate::diagnostic::{Location, Related, RelatedFile};
use crate::id::{DeclarationId, FileId};
use crate::sort;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Role, Sources, SymbolKind};
use crate::terraform::typing::cycles::{Edge, Graph};
use crate::terraform::typing::inputs::Given;
use crate::types::StepBudget;
use crate::types::Type;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of variables that are shown for one mistake.
const MAX_CAUSES: usize = 2;

/// The inputs that cause a mistake in one scenario.
#[derive(Default)]
pub(crate) struct Cause {
    pub(crate) places: Vec<Related>,
    /// The name of the environment, if it gives one of the inputs.
    pub(crate) environment: Option<String>,
    /// See [`Scenario::input_files`].
    pub(crate) input_files: BTreeSet<PathBuf>,
}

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
    /// The keys of the instance with the mistake.
    pub(super) keys: &'a [Type],
}

impl<'a> Causes<'a> {
    /// Returns the inputs from which the expression at `span` in `file` is computed.
    pub(super) fn of(&self, declaration: &Declaration, file: FileId, span: Span) -> Cause {
        // Each mistake needs a search of the references, of which one block can have thousands.
        if self.budget.is_exhausted() {
            return Cause::default();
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
        sort::by_key(&mut variables, |variable| self.scenario.given(variable.id).is_none());
        variables.truncate(MAX_CAUSES);

        let steps = self.steps(file, span);
        let mut places: Vec<_> =
            variables.iter().map(|variable| self.origin(variable, &steps, reported_in)).collect();
        places.extend(variables.iter().flat_map(|variable| self.outer_inputs(variable, &steps)));
        if variables.is_empty() && !self.keys.is_empty() {
            // A constant is the same in all scenarios, so it is not among the causes.
            let edges = self.graph.references(declaration.id).iter();
            let used = edges.filter(|edge| {
                edge.is_in_repetition() || (edge.file == file && span.covers(edge.span))
            });
            let mut locals = used
                .map(|edge| &module.declarations[edge.target()])
                .filter(|used| used.symbol.kind == SymbolKind::Local);
            places.extend(locals.find_map(|local| self.entry_of_local(local, &steps, reported_in)));
        }
        places.extend(of_kind(SymbolKind::Module).next().map(|call| self.call(call, reported_in)));

        let uses_workspace = !self.graph.workspace_uses(declaration.id).is_empty();
        places.extend(self.environment().filter(|_| uses_workspace || !behind.is_empty()));

        let is_given = |variable: &&Declaration| self.scenario.given(variable.id).is_some();
        let depends_on_environment = uses_workspace
            || variables.iter().any(is_given)
            || (self.scenario.declared.is_some() && !behind.is_empty());
        Cause {
            places,
            environment: self
                .scenario
                .environment_name(self.files)
                .filter(|_| depends_on_environment),
            input_files: self.scenario.input_files().cloned().collect(),
        }
    }

    /// Returns the steps with which the expression at a span selects a part of an input.
    fn steps(&self, file: FileId, span: Span) -> Steps {
        let mut steps = Steps::default();
        steps.add_keys(self.keys);
        steps.add_keys(self.scenario.workspace.clone().map(Type::string).as_slice());
        if let Some(attribute) =
            self.sources.valid_document(file).and_then(|document| document.attribute_at(span))
        {
            steps.add_selected(attribute, span);
        }
        steps
    }

    /// Returns the entry of a given value that `steps` select, or else the name of the value.
    fn entry(&self, given: &Given, layer: &Layer, steps: &Steps) -> Span {
        let file = self.files.get::<ParsedFile>(&layer.path);
        let Some(attribute) =
            file.valid_document().and_then(|document| document.attribute_at(given.value_span))
        else {
            return given.name_span;
        };

        let is_entry = attribute.value_span() != given.value_span;
        let name = is_entry.then(|| attribute.text(given.name_span).trim_matches('"'));
        steps.entry_in(attribute, name).unwrap_or(given.name_span)
    }

    /// Returns the entry of a local value that `steps` select.
    fn entry_of_local(
        &self,
        local: &Declaration,
        steps: &Steps,
        reported_in: &Path,
    ) -> Option<Related> {
        let attribute = self.sources.nodes(local).last()?;
        let span = steps.entry_in(attribute, None)?;

        let path = &self.sources.module.files[attribute.file].path;
        let message = "the value is set here".to_owned();
        Some(Related {
            file: (path != reported_in).then(|| self.related_file(path)),
            span,
            message,
        })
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
    fn origin(&self, variable: &Declaration, steps: &Steps, reported_in: &Path) -> Related {
        let name = variable.symbol.name();
        let declared_in = &self.sources.module.files[variable.file].path;
        let (path, span, mut message) =
            match (self.scenario.given(variable.id), self.scenario.layers.last()) {
                (Some((_, layer)), _) if layer.is_inline() => {
                    let setting = if self.environment().is_some() { "variables" } else { "--var" };
                    (declared_in, variable.name, format!("`{name}` is set by `{setting}`"))
                }
                (Some((given, layer)), _) => {
                    (&layer.path, self.entry(given, layer, steps), format!("`{name}` is set here"))
                }
                (None, Some(Layer { path, call: Some(call), .. })) => {
                    (path, call.block().header, format!("this call leaves `{name}` at its default"))
                }
                (None, _) => {
                    let default = self
                        .sources
                        .nodes(variable)
                        .next()
                        .and_then(|block| block.attribute("default"));
                    let entry = default.and_then(|default| steps.entry_in(default, None));
                    (
                        declared_in,
                        entry.unwrap_or(variable.name),
                        format!("`{name}` has its default"),
                    )
                }
            };

        if let Some(environment) = &self.scenario.environment
            && environment != path
        {
            message = format!("{message}, with {}", quoted_path(environment, self.files));
        }
        Related { file: (path != reported_in).then(|| self.related_file(path)), span, message }
    }

    /// Returns the inputs of the callers that are passed on to a variable, from the nearest to that of the root.
    fn outer_inputs(&self, variable: &Declaration, steps: &Steps) -> Vec<Related> {
        let mut steps = steps.clone();
        let mut places = Vec::new();
        let mut current = self.scenario.given(variable.id);

        while let Some((argument, Layer { call: Some(call), path, .. })) = current
            && let Some((variable, given, layer)) = call.input_behind(argument)
            && !layer.is_inline()
        {
            steps.add_keys(&call.keys);
            let caller = self.files.get::<ParsedFile>(path);
            if let Some(attribute) = caller
                .valid_document()
                .and_then(|document| document.attribute_at(argument.value_span))
            {
                steps.add_selected(attribute, argument.value_span);
            }

            let message = format!("`{}` is set here", variable.symbol.name());
            places.push(Related {
                file: Some(self.related_file(&layer.path)),
                span: self.entry(given, layer, &steps),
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
        let is_unusual = Role::of_file(path) != Role::Values
            && self.files.engine().analyzer(path, self.files).is_none();
        if self.has_secret || is_unusual {
            Arc::clone(&self.files.get::<WithoutValues>(path).0)
        } else {
            self.files.get(path)
        }
    }
}
