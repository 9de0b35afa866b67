//! The values of arguments in each scenario and instance, and diagnostics that show the inputs behind them.
//!
//! A *scenario* is one set of inputs that the repository gives the module, such as `prod.tfvars`. A value
//! *for all inputs* is what is known without any scenario.

use super::{InstanceId, ModuleContext};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::id::{FileId, ScenarioId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::evaluation::{DeclarationValues, MistakeCause, ScenarioValues};
use crate::terraform::model::Declaration;
use crate::terraform::typing::Typing;
use crate::types::{Marks, Type, infer_constant};
use std::ops::Deref;

/// One instance of a declaration in one scenario, or the declaration as it is for all inputs.
///
/// A lint that compares several arguments takes them from the same instance.
#[derive(Clone, Copy)]
pub(crate) struct ScenarioInstance<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) id: InstanceId,
    /// The values in the scenario. `None` if the values for all inputs apply.
    evaluation: Option<&'a DeclarationValues>,
    typing: &'a Typing,
}

/// The value of an attribute in one instance.
pub(crate) struct InstanceValue {
    inferred: Type,
    instance: InstanceId,
    file: FileId,
    pub(crate) span: Span,
}

impl Deref for InstanceValue {
    type Target = Type;

    fn deref(&self) -> &Type {
        &self.inferred
    }
}

impl InstanceValue {
    /// Checks whether any part of it must not appear in a message.
    pub(crate) fn is_secret(&self) -> bool {
        self.inferred.all_marks().has(Marks::SECRET)
    }
}

impl ScenarioInstance<'_> {
    /// Returns the value of an attribute of the declaration.
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> InstanceValue {
        // Inference skips literals that are certainly valid.
        let value = self
            .value_at(attribute.file, attribute.value_span())
            .unwrap_or_else(|| infer_constant(attribute).value);
        self.attribute_value(attribute, value)
    }

    /// Returns the value of any expression in the declaration, if it was inferred.
    pub(crate) fn value_at(&self, file: FileId, span: Span) -> Option<Type> {
        self.evaluation
            .and_then(|evaluation| evaluation.value_at(self.id.index, file, span))
            .or_else(|| self.typing.types.get(file, span))
    }

    /// Checks whether the scenario or the key of the instance can give an attribute a value that differs from
    /// its value for all inputs.
    pub(crate) fn may_change(&self, attribute: Node<'_>) -> bool {
        !self.planned_values(attribute).is_empty()
    }

    /// Returns the values that the scenario gives an attribute. It has several in a `dynamic` block.
    fn planned_values(&self, attribute: Node<'_>) -> Vec<InstanceValue> {
        let Some(evaluation) = self.evaluation else { return Vec::new() };
        let values = evaluation.values_at(self.id.index, attribute.file, attribute.value_span());
        values.into_iter().map(|value| self.attribute_value(attribute, value.clone())).collect()
    }

    fn attribute_value(&self, attribute: Node<'_>, value: Type) -> InstanceValue {
        InstanceValue {
            inferred: value,
            instance: self.id,
            file: attribute.file,
            span: attribute.value_span(),
        }
    }
}

impl<'a> ModuleContext<'a> {
    /// Returns a declaration as it is for all inputs, followed by its instances in each scenario that
    /// changes any of its values.
    pub(crate) fn instances(&self, declaration: &'a Declaration) -> Vec<ScenarioInstance<'a>> {
        let mut instances = vec![self.for_all_inputs(declaration)];
        instances.extend(self.planned_instances(declaration));
        instances
    }

    /// Returns a declaration with the values that hold whatever the inputs are.
    pub(crate) fn for_all_inputs(&self, declaration: &'a Declaration) -> ScenarioInstance<'a> {
        let id = InstanceId { declaration: declaration.id, scenario: None, index: 0 };
        ScenarioInstance { declaration, id, evaluation: None, typing: self.typing() }
    }

    /// Returns the scenarios that change any value of a declaration.
    pub(crate) fn scenarios_of(
        &self,
        declaration: &Declaration,
    ) -> impl Iterator<Item = ScenarioId> + use<'a> {
        self.scenario_values().evaluations(declaration).iter().map(|evaluation| evaluation.scenario)
    }

    /// Checks whether a declaration certainly has an instance in a scenario.
    pub(crate) fn exists_in(&self, declaration: &'a Declaration, scenario: ScenarioId) -> bool {
        self.instances_in(declaration, scenario).next().is_some()
    }

    /// Returns the only instance of a declaration in a scenario. If it has none or several there, the result has
    /// the values that hold for all inputs.
    pub(crate) fn in_scenario(
        &self,
        declaration: &'a Declaration,
        scenario: Option<ScenarioId>,
    ) -> ScenarioInstance<'a> {
        let mut instance = self.for_all_inputs(declaration);
        if let Some(scenario) = scenario
            && let Some(evaluation) = self.scenario_values().evaluation_in(declaration, scenario)
            && evaluation.instance_count() == Some(1)
        {
            instance.evaluation = Some(evaluation);
        }
        instance.id.scenario = scenario;
        instance
    }

    /// Returns the instances that a declaration certainly has in a scenario.
    pub(crate) fn instances_in(
        &self,
        declaration: &'a Declaration,
        scenario: ScenarioId,
    ) -> impl Iterator<Item = ScenarioInstance<'a>> + use<'a> {
        let evaluation = self.scenario_values().evaluation_in(declaration, scenario);
        let count = match evaluation.and_then(DeclarationValues::instance_count) {
            Some(count) => count,
            None if declaration.repetition.is_none() => 1,
            None => 0,
        };

        let typing = self.typing();
        (0..count).map(move |index| {
            let id = InstanceId { declaration: declaration.id, scenario: Some(scenario), index };
            ScenarioInstance { declaration, id, evaluation, typing }
        })
    }

    /// Returns the value that an attribute has for all inputs, followed by its values in each scenario and
    /// instance.
    pub(crate) fn values_of(&self, attribute: Node<'_>) -> Vec<InstanceValue> {
        let Some(declaration) = self.declaration_at(attribute.file, attribute.name_span()) else {
            return Vec::new();
        };

        let mut values = vec![self.for_all_inputs(declaration).value_of(attribute)];
        // No scenario can change a constant.
        if !values[0].is_constant() {
            for instance in self.planned_instances(declaration) {
                values.extend(instance.planned_values(attribute));
            }
        }
        values
    }

    /// Returns every value that an expression can have with the inputs in the repository, or `None` if there
    /// are too many to evaluate. Fixes use this to prove that they are right.
    ///
    /// The values can be partly unknown. Required variables are assumed not to be `null`.
    pub(crate) fn possible_values_at(&self, file: FileId, span: Span) -> Option<Vec<Type>> {
        self.queries.analysis().possible_values_at(file, span)
    }

    /// Reports a mistake in a value. See [`Self::report_in`].
    pub(crate) fn report_value(&self, value: &InstanceValue, diagnostic: Diagnostic) {
        self.report_values(&[value], diagnostic);
    }

    /// Like [`Self::report_value`], for values of one scenario that do not fit together. The diagnostic is in
    /// the file of the first value.
    pub(crate) fn report_values(&self, values: &[&InstanceValue], diagnostic: Diagnostic) {
        let places: Vec<_> = values.iter().map(|value| (value.file, value.span)).collect();
        let mut diagnostic = FullDiagnostic::from(diagnostic);
        if values.iter().any(|value| value.is_secret()) {
            diagnostic.text_mut().mark_as_quoting_no_secret();
        }
        self.report_because(values[0].instance, values[0].file, diagnostic, &places);
    }

    /// Reports a mistake in an instance, unless a mistake of another instance was reported at the same span.
    ///
    /// A mistake that only occurs in a scenario is a warning, and shows the inputs that cause it. It has no
    /// fix, since other inputs may need the code as it is.
    pub(crate) fn report_in(&self, instance: InstanceId, file: FileId, diagnostic: Diagnostic) {
        let span = diagnostic.span;
        self.report_because(instance, file, diagnostic, &[(file, span)]);
    }

    /// Like [`Self::report_in`], for a mistake that is due to the values at other places.
    pub(crate) fn report_because(
        &self,
        instance: InstanceId,
        file: FileId,
        diagnostic: impl Into<FullDiagnostic>,
        places: &[(FileId, Span)],
    ) {
        let Some(scenario) = instance.scenario else {
            self.report(file, diagnostic);
            return;
        };

        let mut diagnostic = diagnostic.into();
        let runs = self.scenario_values().runs_with_values_of(instance.declaration, scenario);
        diagnostic.set_failing_runs(runs);

        let causes = || self.causes(instance, places, file);
        self.reporter.borrow_mut().report_in(instance, file, diagnostic, causes);
    }

    /// Returns the inputs behind the values at `places`, for a diagnostic in `file`.
    fn causes(
        &self,
        instance: InstanceId,
        places: &[(FileId, Span)],
        file: FileId,
    ) -> MistakeCause {
        let mut combined = MistakeCause::default();
        for &(value_file, span) in places {
            let cause = self.queries.analysis().causes(instance, value_file, span);
            combined.environment = combined.environment.or(cause.environment);
            combined.input_files.extend(cause.input_files);

            for mut note in cause.places {
                // A note without a file is in `value_file`, but would be shown in the file of the diagnostic.
                if note.file.is_none() && value_file != file {
                    note.file = Some(self.related(value_file));
                }
                combined.places.push(note);
            }
        }
        combined
    }

    /// Returns the declaration whose block or attribute contains a span.
    pub(crate) fn declaration_at(&self, file: FileId, span: Span) -> Option<&'a Declaration> {
        self.queries.analysis().declaration_at(file, span)
    }

    fn scenario_values(&self) -> &'a ScenarioValues {
        self.queries.analysis().scenario_values()
    }

    /// Returns the instances of a declaration in each scenario that changes any of its values.
    fn planned_instances(&self, declaration: &'a Declaration) -> Vec<ScenarioInstance<'a>> {
        let mut instances = Vec::new();
        for evaluation in self.scenario_values().evaluations(declaration) {
            let scenario = Some(evaluation.scenario);
            for index in 0..evaluation.instance_count().unwrap_or(0) {
                let id = InstanceId { declaration: declaration.id, scenario, index };
                let evaluation = Some(evaluation);
                instances.push(ScenarioInstance {
                    declaration,
                    id,
                    evaluation,
                    typing: self.typing(),
                });
            }
        }
        instances
    }
}
