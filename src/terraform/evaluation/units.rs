//! Turns the inputs of a Terragrunt unit into a scenario.

use super::declared_environments::has_type;
use super::layers::InputLayer;
use super::scenario::{Scenario, UnsetVariables};
use super::value_files::{FileAssociation, ValueReader};
use crate::terraform::deployment::{Deployment, InputsObject, UnitValues};
use crate::terraform::model::{ModuleSources, SymbolKind};
use crate::terraform::overlay::FileOverlay;
use crate::terraform::typing::ValueSite;
use crate::terraform::typing::inputs::GivenValue;
use crate::terraform::unit_inputs::{parse_input, received_value};
use crate::types::{Type, TypeShape, convert};
use std::borrow::Cow;

/// Returns the scenario of a Terragrunt unit, from the `inputs` of its configurations.
pub(super) fn scenario_of_unit(
    unit: &Deployment,
    values: &UnitValues,
    automatic_layers: &[InputLayer],
    reader: &mut ValueReader<'_>,
) -> Scenario {
    let mut scenario = Scenario {
        unset: UnsetVariables::RealDefault,
        environment_path: unit.configs.first().cloned(),
        overlay: FileOverlay::of(unit, reader.files),
        ..Scenario::default()
    };

    for inputs in values.inputs.iter() {
        // Inputs with unknown keys can set any variable, so the earlier layers are no longer certain.
        if !inputs.is_complete {
            scenario.layers.clear();
            scenario.unset = UnsetVariables::Unknown;
        }
        if inputs.fallback_value.has_cause() {
            scenario.layers.push(layer_of_unknown_keys(inputs, reader));
        }
        scenario.layers.push(layer_of_known_keys(inputs, reader));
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
fn layer_of_known_keys(inputs: &InputsObject, reader: &ValueReader<'_>) -> InputLayer {
    let ValueReader { typing, files, ref budget, .. } = *reader;
    let interface = &typing.interface;
    let sources = ModuleSources::new(&interface.module, files);
    let is_confidential = files.is_confidential(&inputs.path);

    let mut values = Vec::new();
    for input in &inputs.values {
        let Some(variable) = interface.find_declaration(SymbolKind::Variable, &input.name) else {
            continue;
        };
        let Some(variable_input) = interface.input(variable) else { continue };

        // A variable without a type gets the text of the environment variable as it is.
        let is_untyped = variable_input.constraint.is_unknown() && !has_type(variable, &sources);
        let constraint = if is_untyped { &Type::STRING } else { &variable_input.constraint };

        let mut value = convert_environment_value(&input.value, constraint);
        if value.is_none() && inputs.needs_type_check {
            // The check of the variable below reports this value.
            value = mismatched_value(&input.value, constraint);
        }

        let value = value.unwrap_or_else(|| Type::UNKNOWN.due_to(input.value.first_cause()));
        let is_secret = is_confidential || interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let given = GivenValue {
            name_span: Some(input.name_span),
            value_span: input.value_span,
            ..GivenValue::unknown(variable)
        };
        if value.is_unknown() {
            values.push(GivenValue { value, ..given });
        } else {
            let written_value = ValueSite {
                name: Cow::Borrowed(&input.name),
                span: input.value_span,
                syntax: None,
            };
            values.push(given.with_check(variable_input.check(&written_value, &value, budget)));
        }
    }
    InputLayer::new(inputs.path.clone(), values, files)
}

/// Returns what a variable gets from `TF_VAR_name`, if that is known and has the right type. Terraform
/// takes the text as it is for a primitive type, and parses it for the others.
fn convert_environment_value(value: &Type, constraint: &Type) -> Option<Type> {
    if !value.is_present() {
        return None;
    }

    let needs_parsing = matches!(value.shape(), TypeShape::String(_)) && !constraint.is_primitive();
    if !needs_parsing {
        return convert(value, constraint).ok();
    }
    convert(&parse_input(value)?, constraint).ok()
}

/// Returns the value that a variable receives for an input, if that value certainly has the wrong type.
fn mismatched_value(input: &Type, constraint: &Type) -> Option<Type> {
    let value = received_value(input, constraint)?;
    let mismatches = convert(&value, constraint).err()?;
    mismatches.iter().any(|mismatch| mismatch.is_certain).then_some(value)
}
