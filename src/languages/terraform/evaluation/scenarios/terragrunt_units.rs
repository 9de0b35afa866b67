//! Turns the inputs of a Terragrunt unit into a scenario.

use super::layers::InputLayer;
use super::scenario::{Scenario, UnsetVariables};
use super::variable_files::{FileAssociation, ValueReader};
use crate::db::Files;
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::deployment::{Deployment, InputsObject, UnitValues};
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::unit_inputs::check_input;
use crate::source::file_types::load_order;
use std::path::PathBuf;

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
    let null_layers = layers_of_null_inputs(&scenario, reader);
    scenario.layers.extend(reader.read_sources(&values.environment, FileAssociation::AdHoc));

    let mut file_layers = automatic_layers_in_copy(unit, automatic_layers, reader);
    let first_auto_file = file_layers.partition_point(|layer| !load_order(&layer.path).0);
    file_layers.splice(first_auto_file..first_auto_file, null_layers);
    scenario.layers.extend(file_layers);

    scenario.layers.extend(reader.read_sources(&values.arguments, FileAssociation::AdHoc));
    scenario
}

/// Returns the inputs that are `null` once more. Terragrunt writes them to the first `*.auto.tfvars` file.
fn layers_of_null_inputs(scenario: &Scenario, reader: &ValueReader<'_>) -> Vec<InputLayer> {
    let variables =
        scenario.given_values().filter(|given| given.value.is_null()).map(|given| given.variable);
    variables
        .filter_map(|variable| scenario.input(variable))
        .filter(|input| input.given.value.is_null())
        .map(|input| {
            InputLayer::new(input.layer.path.clone(), vec![input.given.clone()], reader.files)
        })
        .collect()
}

/// Returns the files of the module and of the unit that Terraform loads by itself, in the order of loading.
fn automatic_layers_in_copy(
    unit: &Deployment,
    layers_of_module: &[InputLayer],
    reader: &mut ValueReader<'_>,
) -> Vec<InputLayer> {
    let copy = UnitFiles::of(unit, reader.files);
    let mut layers: Vec<InputLayer> =
        layers_of_module.iter().filter(|layer| !copy.lacks(&layer.path)).cloned().collect();

    for path in copied_variable_files(unit, reader.files) {
        // The names in the file can only be compared with the module if the unit adds no variables.
        let adds_code = copy.copied_files().iter().any(|file| file.role.is_configuration())
            || copy.generated_files().any(|file| file.text.contains("variable"));
        let association = if adds_code || unit.instance.is_some() {
            FileAssociation::AdHoc
        } else {
            FileAssociation::Known
        };
        layers.push(reader.read_layer(&path, association));
    }

    layers.sort_by(|a, b| load_order(&a.path).cmp(&load_order(&b.path)));
    layers
}

/// Returns the variable files that a unit copies into its module, and that Terraform loads by itself.
pub(crate) fn copied_variable_files(unit: &Deployment, files: Files<'_>) -> Vec<PathBuf> {
    if unit.runs_own_files() {
        return Vec::new();
    }
    let mut paths = EnvironmentGuess::of(&files.get(unit.home()), files).automatic;
    paths.retain(|path| !UnitFiles::of(unit, files).lacks(path));
    paths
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

    let mut values = Vec::new();
    for input in &inputs.values {
        let Some((variable, mut checked)) = check_input(input, inputs, interface, budget, files)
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
