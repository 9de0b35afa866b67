//! Where the scenarios of a module come from: its callers, Terragrunt units, and files of values.

use super::scenario::{Layer, Scenario, Unset};
use super::value_files::ValueFiles;
use super::{MAX_EVALUATIONS, Scenarios};
use crate::db::Files;
use crate::terraform::deployment::{Deployment, Inputs, orchestrator};
use crate::terraform::model::{Module, Sources, SymbolKind, callers, has_finite_calls, runs};
use crate::terraform::typing::Typing;
use crate::terraform::typing::checker::find;
use crate::terraform::typing::inputs::Given;
use crate::types::{Shape, Type, convert};
use std::path::PathBuf;

/// Maximum number of files of values whose scenarios are compared. Many of them can be the same.
const MAX_VALUE_FILES: usize = 4 * MAX_EVALUATIONS;

/// Returns the modules whose calls give scenarios to `module`. Searches the repository.
pub(crate) fn evaluated_callers(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    if !module.has_variables() {
        return Vec::new();
    }
    // Without a cycle of calls, no scenario waits for itself. An override can replace a source.
    let is_evaluated = |caller: &&PathBuf| {
        runs(caller, &module.directory, files) && has_finite_calls(caller, files)
    };
    let all = callers(&module.directory, files);
    all.iter().take(MAX_EVALUATIONS).filter(is_evaluated).cloned().collect()
}

/// Returns the different scenarios of a module, of which there is at least one, and whether these are
/// all. Searches the repository.
pub(super) fn scenarios_of(typing: &Typing, files: Files<'_>) -> (Vec<Scenario>, bool) {
    let module = &*typing.interface.module;
    if !module.has_variables() {
        return (vec![Scenario::default()], true);
    }
    let directory = &module.directory;
    let value_files = ValueFiles::of(typing, files);
    let mut units = orchestrator(files).deployments_of(directory, files);
    units.retain(|unit| unit.modules.contains(directory));
    let caller_count = callers(directory, files).len();
    let is_root = units.is_empty() && (caller_count == 0 || module.has_backend());
    let mut distinct = Distinct { scenarios: Vec::new(), are_all: caller_count <= MAX_EVALUATIONS };
    if is_root {
        let mut scenarios = value_files.scenarios();
        for scenario in scenarios.by_ref().take(MAX_VALUE_FILES) {
            distinct.add(&scenario);
        }
        distinct.are_all &= scenarios.next().is_none();
    }
    for unit in &units {
        distinct.add(&of_unit(unit, &value_files, typing, files));
    }
    for caller in evaluated_callers(module, files) {
        let scenarios = files.get::<Scenarios>(&caller);
        let calls = scenarios.calls.iter().filter(|call| call.directory == *directory);
        calls.for_each(|call| distinct.add(&call.scenario));
    }
    if distinct.scenarios.is_empty() {
        distinct.add(&Scenario::default());
    }
    (distinct.scenarios, distinct.are_all)
}

/// The first scenarios with different inputs.
struct Distinct {
    scenarios: Vec<Scenario>,
    are_all: bool,
}

impl Distinct {
    fn add(&mut self, scenario: &Scenario) {
        if self.scenarios.iter().any(|other| other.has_same_inputs(scenario)) {
            return;
        }
        if self.scenarios.len() == MAX_EVALUATIONS {
            self.are_all = false;
        } else {
            self.scenarios.push(scenario.clone());
        }
    }
}

/// Returns the scenario of a Terragrunt unit. Files that Terraform loads by itself replace its inputs.
fn of_unit(
    unit: &Deployment,
    value_files: &ValueFiles,
    typing: &Typing,
    files: Files<'_>,
) -> Scenario {
    let mut scenario =
        Scenario { environment: unit.configs.first().cloned(), ..Scenario::default() };
    let Some(configs) = orchestrator(files).inputs_of(unit, files) else { return scenario };
    scenario.unset = Unset::RealDefault;
    for inputs in &configs {
        if !inputs.is_complete {
            scenario.layers.clear();
            scenario.unset = Unset::Unknown;
        }
        scenario.layers.push(layer_of(inputs, typing, files));
    }
    scenario.layers.extend_from_slice(&value_files.automatic);
    scenario
}

fn layer_of(inputs: &Inputs, typing: &Typing, files: Files<'_>) -> Layer {
    let interface = &typing.interface;
    let sources = Sources::new(&interface.module, files);
    let given = inputs.values.iter().filter_map(|input| {
        let variable = interface.find(SymbolKind::Variable, &input.name)?;
        let target = interface.input(variable)?;
        let has_type =
            || find(&sources.items(&interface.module.declarations[variable]), "type").is_some();
        let constraint = if target.constraint.is_unknown() && !has_type() {
            &Type::STRING
        } else {
            &target.constraint
        };
        let value = from_environment(&input.value, constraint).unwrap_or(Type::UNKNOWN);
        Some(Given { variable, value, name_span: input.name_span, value_span: input.value_span })
    });
    Layer::new(inputs.path.clone(), given.collect(), files)
}

/// Returns what a variable gets from `TF_VAR_name`, if that is known and has the right type. Terraform
/// takes the text as it is for a primitive type, and parses it for the others.
fn from_environment(value: &Type, constraint: &Type) -> Option<Type> {
    let is_parsed_text = !constraint.is_primitive() && matches!(value.shape(), Shape::String(_));
    convert(value, constraint).ok().filter(|_| value.is_present() && !is_parsed_text)
}
