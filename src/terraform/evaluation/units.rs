//! Turns the inputs of a Terragrunt unit into a scenario.

use super::layers::InputLayer;
use super::scenario::{Scenario, UnsetVariables};
use super::value_files::{FileAssociation, ValueReader};
use crate::db::Files;
use crate::terraform::deployment::{Deployment, InputsObject, UnitValues};
use crate::terraform::model::{ModuleSources, SymbolKind};
use crate::terraform::overlay::FileOverlay;
use crate::terraform::typing::inputs::GivenValue;
use crate::terraform::unit_inputs::check_input;

impl Scenario {
    /// Returns the scenario of a Terragrunt unit whose inputs are not known.
    pub(super) fn in_unit(unit: &Deployment, files: Files<'_>) -> Self {
        Self {
            environment_path: unit.configs.first().cloned(),
            instance: unit.instance.clone(),
            overlay: FileOverlay::of(unit, files),
            ..Self::default()
        }
    }
}

/// Returns the scenario of a Terragrunt unit, from the `inputs` of its configurations.
pub(super) fn scenario_of_unit(
    unit: &Deployment,
    values: &UnitValues,
    automatic_layers: &[InputLayer],
    reader: &mut ValueReader<'_>,
) -> Scenario {
    let mut scenario =
        Scenario { unset: UnsetVariables::RealDefault, ..Scenario::in_unit(unit, reader.files) };

    for inputs in values.inputs.iter() {
        // Inputs with unknown keys can set any variable, so the earlier layers are no longer certain.
        if !inputs.is_complete {
            scenario.layers.clear();
            scenario.unset = UnsetVariables::Unknown;
        }
        if inputs.fallback_value.has_cause() {
            scenario.layers.push(layer_of_unknown_keys(inputs, reader));
        }
        scenario.layers.push(layer_of_known_keys(inputs, unit, reader));
    }

    // Terragrunt passes its inputs as environment variables. Any variable file takes precedence over them.
    scenario.layers.extend_from_slice(automatic_layers);
    scenario.layers.extend(reader.read_sources(&values.arguments, FileAssociation::AdHoc));
    scenario
}

/// Returns a layer that makes each variable unknown, for `inputs` whose keys are not all known. The unknown value has
/// a cause, with which `rf eval` explains it.
fn layer_of_unknown_keys(inputs: &InputsObject, reader: &ValueReader<'_>) -> InputLayer {
    let module = &reader.typing.interface.module;
    let values = module
        .symbols(SymbolKind::Variable)
        .map(|variable| GivenValue {
            value: inputs.fallback_value.clone(),
            ..GivenValue::unknown(variable.id)
        })
        .collect();
    InputLayer::new(inputs.path.clone(), values, reader.files)
}

/// Returns the values that the variables of the module get from one object of Terragrunt inputs.
fn layer_of_known_keys(
    inputs: &InputsObject,
    unit: &Deployment,
    reader: &ValueReader<'_>,
) -> InputLayer {
    let ValueReader { typing, files, ref budget, .. } = *reader;
    let interface = &typing.interface;
    let sources = ModuleSources::new(&interface.module, files);

    let mut values = Vec::new();
    for input in &inputs.values {
        let Some((variable, mut checked)) =
            check_input(input, inputs, interface, &sources, budget, files)
        else {
            continue;
        };

        // The check of an instance reports the mistake at the value.
        if unit.instance.is_some() {
            checked.supersede_rejection(vec![(inputs.path.clone(), input.value_span)]);
        }

        let given = GivenValue {
            name_span: Some(input.name_span),
            value_span: input.value_span,
            ..GivenValue::unknown(variable)
        };
        values.push(given.with_check(checked));
    }
    InputLayer::new(inputs.path.clone(), values, files)
}
