//! The values of arguments in each scenario and instance.

use super::{InstanceId, ModuleContext};
use crate::diagnostic::facts::InstancePath;
use crate::id::{FileId, ScenarioId};
use crate::languages::terraform::evaluation::{DeclarationValues, ScenarioValues};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::{Marks, Type, infer_constant};
use crate::span::Span;
use crate::syntax::document::Node;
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
    pub(super) instance: InstanceId,
    /// The element of the `dynamic` blocks around the attribute.
    pub(super) element: InstancePath,
    pub(super) file: FileId,
    pub(crate) span: Span,
}

impl Deref for InstanceValue {
    type Target = Type;

    fn deref(&self) -> &Type {
        &self.inferred
    }
}

impl InstanceValue {
    /// Checks whether any part of the value must not appear in a message.
    pub(crate) fn is_secret(&self) -> bool {
        self.inferred.all_marks().intersects(Marks::SECRET)
    }
}

impl ScenarioInstance<'_> {
    /// Returns the value of an attribute of the declaration.
    pub(crate) fn value_of(&self, attribute: Node<'_>) -> InstanceValue {
        // Inference skips literals that are certainly valid.
        let value = self
            .value_at(attribute.file, attribute.value_span())
            .unwrap_or_else(|| infer_constant(attribute).value);
        self.wrap_value(attribute, value)
    }

    /// Like [`Self::value_of`], with the value for each element of the `dynamic` blocks around the attribute.
    pub(crate) fn all_values_of(&self, attribute: Node<'_>) -> Vec<InstanceValue> {
        let values = self.values_in_scenario(attribute);
        if values.is_empty() { vec![self.value_of(attribute)] } else { values }
    }

    /// Returns the value of any expression in the declaration, if it was inferred.
    pub(crate) fn value_at(&self, file: FileId, span: Span) -> Option<Type> {
        self.evaluation
            .and_then(|evaluation| evaluation.common_value_at(self.id.index, file, span))
            .or_else(|| self.typing.types.get(file, span))
    }

    /// Checks whether the scenario or the key of the instance can give an attribute a value that differs from
    /// its value for all inputs.
    pub(crate) fn may_change(&self, attribute: Node<'_>) -> bool {
        !self.values_in_scenario(attribute).is_empty()
    }

    /// Returns the values that the scenario gives an attribute. It has several in a `dynamic` block.
    fn values_in_scenario(&self, attribute: Node<'_>) -> Vec<InstanceValue> {
        let Some(evaluation) = self.evaluation else { return Vec::new() };
        evaluation
            .values_by_element(self.id.index, attribute.file, attribute.value_span())
            .into_iter()
            .map(|(value, element)| InstanceValue {
                element,
                ..self.wrap_value(attribute, value.clone())
            })
            .collect()
    }

    fn wrap_value(&self, attribute: Node<'_>, value: Type) -> InstanceValue {
        InstanceValue {
            inferred: value,
            instance: self.id,
            element: InstancePath::new(),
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
        instances.extend(self.instances_in_all_scenarios(declaration));
        instances
    }

    /// Returns a declaration as it is in each scenario that gives it no instance. Only its `count` or `for_each` has
    /// values there.
    pub(crate) fn runs_without_instance(
        &self,
        declaration: &'a Declaration,
    ) -> impl Iterator<Item = ScenarioInstance<'a>> {
        let typing = self.typing();
        let evaluations = self.scenario_values().evaluations(declaration).iter();
        evaluations.filter(|it| it.instance_count() == Some(0)).map(move |evaluation| {
            let id = InstanceId {
                declaration: declaration.id,
                scenario: Some(evaluation.scenario),
                index: 0,
            };
            ScenarioInstance { declaration, id, evaluation: Some(evaluation), typing }
        })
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

    /// Checks whether a declaration has no instance for any inputs, as with `count = 0`.
    pub(crate) fn is_disabled(&self, declaration: &Declaration) -> bool {
        self.sources().is_disabled(declaration, |argument| self.value_of(argument))
    }

    /// Returns the only instance of a declaration in a scenario. If it has none or several there, the result has
    /// the values that hold for all inputs.
    pub(crate) fn single_instance_in(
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
            // `count` or `for_each` is not known, so no instance is certain.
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
    pub(crate) fn values_in_all_instances(&self, attribute: Node<'_>) -> Vec<InstanceValue> {
        let Some(declaration) = self.declaration_at(attribute.file, attribute.name_span()) else {
            return Vec::new();
        };

        let general_value = self.for_all_inputs(declaration).value_of(attribute);

        // No scenario can change a constant.
        if general_value.is_constant() {
            return vec![general_value];
        }

        let mut values = vec![general_value];
        for instance in self.instances_in_all_scenarios(declaration) {
            values.extend(instance.values_in_scenario(attribute));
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

    /// Returns the declaration whose block or attribute contains a span.
    pub(crate) fn declaration_at(&self, file: FileId, span: Span) -> Option<&'a Declaration> {
        self.queries.analysis().declaration_at(file, span)
    }

    pub(super) fn scenario_values(&self) -> &'a ScenarioValues {
        self.queries.analysis().scenario_values()
    }

    /// Returns the instances of a declaration in each scenario that changes any of its values.
    fn instances_in_all_scenarios(
        &self,
        declaration: &'a Declaration,
    ) -> Vec<ScenarioInstance<'a>> {
        let mut instances = Vec::new();
        for evaluation in self.scenario_values().evaluations(declaration) {
            let scenario = Some(evaluation.scenario);
            for index in 0..evaluation.instance_count().unwrap_or(0) {
                let id = InstanceId { declaration: declaration.id, scenario, index };
                instances.push(ScenarioInstance {
                    declaration,
                    id,
                    evaluation: Some(evaluation),
                    typing: self.typing(),
                });
            }
        }
        instances
    }
}
