//! The notes that point at the places where the causes of a mistake are written.

use super::Causes;
use super::entries::Steps;
use crate::analysis::WithoutValues;
use crate::db::ParsedFile;
use crate::diagnostic::{Location, Related, RelatedFile};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::evaluation::scenario::{Layer, quoted_path};
use crate::terraform::model::{Declaration, Role, SymbolKind};
use crate::terraform::typing::inputs::Given;
use crate::types::Type;
use std::path::Path;
use std::sync::Arc;

impl Causes<'_> {
    /// Returns the places where the `variables` behind the expression at a span are set, or else the entry of a local
    /// value from which its instance comes.
    pub(super) fn notes_on_values(
        &self,
        variables: &[&Declaration],
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<Related> {
        let steps = self.steps(file, span);
        if variables.is_empty() && !self.keys.is_empty() {
            return Vec::from_iter(self.note_on_local(declaration, file, span, &steps));
        }

        let own = variables.iter().map(|variable| self.note_on_variable(variable, &steps, file));
        let outer = variables.iter().flat_map(|variable| self.notes_on_callers(variable, &steps));
        own.chain(outer).collect()
    }

    /// Returns the steps with which the expression at a span selects a part of an input.
    fn steps(&self, file: FileId, span: Span) -> Steps {
        let mut steps = Steps::default();
        steps.add_keys(self.keys);
        steps.add_keys(self.scenario.workspace.clone().map(Type::string).as_slice());
        if let Some(attribute) = self.attribute_at(file, span) {
            steps.add_selected(attribute, span);
        }
        steps
    }

    /// Returns the entry of a given value that `steps` select, or else the name of the value.
    fn entry(&self, given: &Given, layer: &Layer, steps: &Steps) -> Span {
        let file = self.files.get::<ParsedFile>(&layer.path);
        let Some(attribute) = attribute_with_value(given, &file) else {
            return given.name_span;
        };

        let is_entry = attribute.value_span() != given.value_span;
        let name = is_entry.then(|| attribute.text(given.name_span).trim_matches('"'));
        steps.entry_in(attribute, name).unwrap_or(given.name_span)
    }

    /// Returns the entry that `steps` select in a local value which the expression at a span, or its repetition, uses.
    fn note_on_local(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
        steps: &Steps,
    ) -> Option<Related> {
        // A constant is the same in all scenarios, so it is not among the causes.
        let module = self.sources.module;
        let edges = self.graph.references(declaration.id).iter();
        let mut locals = edges
            .filter(|edge| edge.is_in_repetition() || (edge.file == file && span.covers(edge.span)))
            .map(|edge| &module.declarations[edge.target()])
            .filter(|used| used.symbol.kind == SymbolKind::Local);

        locals.find_map(|local| {
            let attribute = self.sources.nodes(local).last()?;
            let entry = steps.entry_in(attribute, None)?;
            let path = &module.files[attribute.file].path;
            Some(self.note(path, entry, "the value is set here".to_owned(), file))
        })
    }

    /// Returns the place in the configuration that declares the environment.
    pub(super) fn note_on_environment(&self) -> Option<Related> {
        let declared = self.scenario.declared.as_ref()?;
        let Location { file, span } = declared.location.clone()?;
        Some(Related { file, span, message: format!("in environment `{}`", declared.name) })
    }

    /// Returns the place of a call whose outputs or instances are a cause.
    pub(super) fn note_on_call(&self, call: &Declaration, reported_in: FileId) -> Related {
        let path = &self.sources.module.files[call.file].path;
        self.note(path, call.header, "the value comes from this call".to_owned(), reported_in)
    }

    /// Returns the place from which a variable gets its value: where it is set, the call that does not set
    /// it, or its own declaration.
    fn note_on_variable(
        &self,
        variable: &Declaration,
        steps: &Steps,
        reported_in: FileId,
    ) -> Related {
        let name = variable.symbol.name();
        let declared_in = &self.sources.module.files[variable.file].path;
        let (path, span, mut message) =
            match (self.scenario.given(variable.id), self.scenario.layers.last()) {
                (Some((_, layer)), _) if layer.is_inline() => {
                    let setting =
                        if self.note_on_environment().is_some() { "variables" } else { "--var" };
                    (declared_in, variable.name, format!("`{name}` is set by `{setting}`"))
                }
                (Some((given, layer)), _) => {
                    (&layer.path, self.entry(given, layer, steps), format!("`{name}` is set here"))
                }
                (None, Some(Layer { path, call: Some(call), .. })) => {
                    (path, call.block().header, format!("this call leaves `{name}` at its default"))
                }
                (None, _) => {
                    let block = self.sources.nodes(variable).next();
                    let default = block.and_then(|block| block.attribute("default"));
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
        self.note(path, span, message, reported_in)
    }

    /// Returns the inputs of the callers that are passed on to a variable, from the nearest to that of the root.
    fn notes_on_callers(&self, variable: &Declaration, steps: &Steps) -> Vec<Related> {
        let mut steps = steps.clone();
        let mut places = Vec::new();
        let mut current = self.scenario.given(variable.id);

        while let Some((argument, Layer { call: Some(call), path, .. })) = current
            && let Some((variable, given, layer)) = call.input_behind(argument)
            && !layer.is_inline()
        {
            steps.add_keys(&call.keys);
            let caller = self.files.get::<ParsedFile>(path);
            if let Some(attribute) = attribute_with_value(argument, &caller) {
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

    fn note(&self, path: &Path, span: Span, message: String, reported_in: FileId) -> Related {
        let is_elsewhere = path != self.sources.module.files[reported_in].path;
        Related { file: is_elsewhere.then(|| self.related_file(path)), span, message }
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

fn attribute_with_value<'f>(given: &Given, file: &'f ParsedFile) -> Option<Node<'f>> {
    file.valid_document()?.attribute_at(given.value_span)
}
