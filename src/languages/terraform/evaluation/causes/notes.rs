//! The notes that point at the places where the causes of a mistake are written.
//!
//! ```hcl
//! days = var.queues["mail"].days     # main.tf has the mistake
//!
//! queues = { mail = { days = 100 } } # prod.tfvars gets the note "`queues` is set here", at `100`
//! ```
//!
//! The *steps* are the keys and names that lead to the marked entry, here `mail` and `days`.

use super::CauseFinder;
use super::entries::EntrySteps;
use crate::db::ParsedFile;
use crate::diagnostic::{Location, Related, RelatedFile};
use crate::id::FileId;
use crate::languages::interface::WithoutValues;
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::evaluation::scenarios::layers::{InputLayer, ScenarioInput};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::semantic::types::Type;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Node;
use std::path::Path;
use std::sync::Arc;

impl CauseFinder<'_> {
    /// Returns notes on where the `variables` behind the expression at a span are set.
    ///
    /// Without variables, the instance may come from a constant, as with `for_each = local.queues`. The note then
    /// points at the entry of the local value.
    pub(super) fn notes_on_values(
        &self,
        variables: &[&Declaration],
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> Vec<Related> {
        let steps = self.entry_steps(file, span);
        if variables.is_empty() && !self.keys.is_empty() {
            return Vec::from_iter(self.note_on_local(declaration, file, span, &steps));
        }

        let mut notes = Vec::new();
        for variable in variables {
            notes.push(self.note_on_variable(variable, &steps, file));
        }
        for variable in variables {
            notes.extend(self.notes_on_callers(variable, &steps));
        }
        notes
    }

    /// Returns the steps with which the expression at a span selects a part of an input.
    fn entry_steps(&self, file: FileId, span: Span) -> EntrySteps {
        let mut steps = EntrySteps::default();
        steps.add_keys(self.keys);

        // `var.sizes[terraform.workspace]`
        if let Some(workspace) = &self.scenario.workspace {
            steps.add_keys(&[Type::string(Arc::clone(workspace))]);
        }
        if let Some(attribute) = self.attribute_at(file, span) {
            steps.add_selected(attribute, span);
        }
        steps
    }

    /// Returns the span of the entry that `steps` select in an input, or else the span of the name of the input.
    fn span_in_input(&self, input: ScenarioInput<'_>, steps: &EntrySteps) -> Span {
        let ScenarioInput { given, layer } = input;
        let name_span = given.name_span.unwrap_or_default();
        let file = self.files.get::<ParsedFile>(&layer.path);
        let Some(attribute) = attribute_with_value(given, &file) else {
            return name_span;
        };

        // In `inputs = { size = 2 }` of Terragrunt, the given value is only an entry of the attribute.
        let entry_name = if attribute.value_span() == given.value_span {
            None
        } else {
            Some(attribute.text(name_span).trim_matches('"'))
        };
        steps.entry_in(attribute, entry_name).unwrap_or(name_span)
    }

    /// Returns the entry that `steps` select in a local value which the expression at a span, or its repetition, uses.
    fn note_on_local(
        &self,
        declaration: &Declaration,
        file: FileId,
        span: Span,
        steps: &EntrySteps,
    ) -> Option<Related> {
        // A constant is the same in all scenarios, so it is not among the causes.
        let module = self.sources.module;
        for reference in self.graph.references(declaration.id) {
            let is_in_expression = reference.file == file && span.covers(reference.span);
            if !is_in_expression && !reference.is_in_repetition() {
                continue;
            }

            let target = &module.declarations[reference.target()];
            if target.symbol.kind == SymbolKind::Local
                && let Some(attribute) = self.sources.nodes(target).last()
                && let Some(entry) = steps.entry_in(attribute, None)
            {
                let path = &module.files[attribute.file].path;
                return Some(self.note(path, entry, "the value is set here".to_owned(), file));
            }
        }
        None
    }

    /// Returns the place in the configuration that declares the environment.
    pub(super) fn note_on_environment(&self) -> Option<Related> {
        let declared = self.scenario.declared_environment.as_ref()?;
        let Location { file, span } = declared.location.clone()?;
        Some(Related { file, span, message: format!("in environment `{}`", declared.name) })
    }

    /// Returns the place of the Terragrunt unit whose files lie over the module.
    pub(super) fn note_on_overlay(&self) -> Option<Related> {
        let unit_file = self.scenario.environment_path.as_ref()?;
        let first_item = self
            .files
            .get::<ParsedFile>(unit_file)
            .document()?
            .top_level()
            .iter()
            .next()?
            .name_span();
        Some(Related {
            file: Some(self.related_file(unit_file)),
            span: first_item,
            message: "with the files of this unit".to_owned(),
        })
    }

    /// Returns the place of a call whose outputs or instances are a cause.
    pub(super) fn note_on_call(&self, call: &Declaration, diagnostic_file: FileId) -> Related {
        let path = &self.sources.module.files[call.file].path;
        self.note(path, call.header, "the value comes from this call".to_owned(), diagnostic_file)
    }

    /// Returns the place from which a variable gets its value: where it is set, the call that does not set
    /// it, or its own declaration.
    fn note_on_variable(
        &self,
        variable: &Declaration,
        steps: &EntrySteps,
        diagnostic_file: FileId,
    ) -> Related {
        let name = variable.symbol.name();
        let declared_in = &self.sources.module.files[variable.file].path;
        let note =
            |path, span, message| self.note_with_environment(path, span, message, diagnostic_file);

        if let Some(input) = self.scenario.input(variable.id) {
            let is_of_unit = self.scenario.overlay != FileOverlay::Unknown
                && self.scenario.declared_environment.is_none();
            if input.layer.is_inline() {
                let setting = if is_of_unit {
                    "extra_arguments"
                } else if self.is_environment_configured() {
                    "variables"
                } else {
                    "--var"
                };
                return note(declared_in, variable.name, format!("`{name}` is set by `{setting}`"));
            }

            let entry = self.span_in_input(input, steps);
            let remark = if is_of_unit && arrives_as_json(input, variable) {
                ", and arrives as a string of JSON since it has no `type`"
            } else {
                ""
            };
            return note(&input.layer.path, entry, format!("`{name}` is set here{remark}"));
        }

        if let Some(InputLayer { path, call: Some(call), .. }) = self.scenario.layers.last() {
            let message = format!("this call leaves `{name}` at its default");
            return note(path, call.block().header, message);
        }

        let span = self.entry_in_default(variable, steps).unwrap_or(variable.name);
        let message = match self.scenario.quoted_environment(self.files) {
            Some(environment) => {
                format!("{environment} does not set `{name}`, so this default applies")
            }
            None => format!("`{name}` uses its default"),
        };
        self.note(declared_in, span, message, diagnostic_file)
    }

    /// Checks whether a configuration file declares the environment. The command line has no location.
    fn is_environment_configured(&self) -> bool {
        let declared = self.scenario.declared_environment.as_ref();
        declared.is_some_and(|environment| environment.location.is_some())
    }

    /// Returns the span of the entry that `steps` select in the `default` of a variable.
    fn entry_in_default(&self, variable: &Declaration, steps: &EntrySteps) -> Option<Span> {
        let block = self.sources.nodes(variable).next()?;
        steps.entry_in(block.attribute("default")?, None)
    }

    /// Like [`Self::note`], and names the file of the environment unless the note points into that file.
    fn note_with_environment(
        &self,
        path: &Path,
        span: Span,
        mut message: String,
        diagnostic_file: FileId,
    ) -> Related {
        let is_in_environment = self.scenario.instance.is_none()
            && self.scenario.environment_path.as_deref() == Some(path);
        if !is_in_environment
            && let Some(environment) = self.scenario.quoted_environment(self.files)
        {
            message = format!("{message}, with {environment}");
        }
        self.note(path, span, message, diagnostic_file)
    }

    /// Returns the inputs of the callers that are passed on to a variable, from the nearest caller to the root.
    fn notes_on_callers(&self, variable: &Declaration, steps: &EntrySteps) -> Vec<Related> {
        let mut steps = steps.clone();
        let mut notes = Vec::new();
        let mut current_input = self.scenario.input(variable.id);

        while let Some(ScenarioInput { given: argument, layer }) = current_input
            && let Some(call) = &layer.call
            && let Some(caller_input) = call.input_behind(argument)
            && !caller_input.layer.is_inline()
        {
            // The call can select a part of the input too, as in `days = each.value.days`.
            steps.add_keys(&call.keys);
            let caller_file = self.files.get::<ParsedFile>(&layer.path);
            if let Some(attribute) = attribute_with_value(argument, &caller_file) {
                steps.add_selected(attribute, argument.value_span);
            }

            let caller_variable = &call.caller.module.declarations[caller_input.given.variable];
            notes.push(Related {
                file: Some(self.related_file(&caller_input.layer.path)),
                span: self.span_in_input(caller_input, &steps),
                message: format!("`{}` is set here", caller_variable.symbol.name()),
            });
            current_input = Some(caller_input);
        }
        notes
    }

    /// Returns a note at a span in the file at `path`, for a diagnostic in `diagnostic_file`.
    fn note(&self, path: &Path, span: Span, message: String, diagnostic_file: FileId) -> Related {
        let is_elsewhere = path != self.sources.module.files[diagnostic_file].path;
        Related { file: is_elsewhere.then(|| self.related_file(path)), span, message }
    }

    /// Returns the file of a note. Its excerpt has no values if any of them may be secret.
    fn related_file(&self, path: &Path) -> Arc<RelatedFile> {
        // The secrets in a variable file are only known if it has the usual extension.
        let has_unknown_format = Role::of_file(path) != Role::Values
            && self.files.engine().analyzer(path, self.files).is_none();
        if self.has_secret || has_unknown_format {
            Arc::clone(&self.files.get::<WithoutValues>(path).0)
        } else {
            self.files.get(path)
        }
    }
}

/// Returns the attribute of a file in which a given value is written.
fn attribute_with_value<'f>(given: &GivenValue, file: &'f ParsedFile) -> Option<Node<'f>> {
    file.valid_document()?.attribute_at(given.value_span)
}

/// Checks for a collection in the `inputs` of a Terragrunt unit that its variable keeps as text.
fn arrives_as_json(input: ScenarioInput<'_>, variable: &Declaration) -> bool {
    let is_in_inputs = input.layer.path.extension().is_some_and(|extension| extension == "hcl");
    is_in_inputs
        && variable.variable().is_some_and(|variable| !variable.has_type)
        && input.given.value.text().is_some_and(|text| text.starts_with(['[', '{']))
}
