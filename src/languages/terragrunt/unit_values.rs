//! The values with which the module of a unit is evaluated, and the reasons why they may not be known.

use super::TerragruntUnit;
use super::arguments::ExtraValues;
use super::known_inputs::{UnitInputs, read_inputs};
use super::model::evaluation::{EnvVariables, UnitEvaluator};
use super::model::placement::may_run_in_copy;
use super::model::unit::UnitPlace;
use crate::db::Files;
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::deployment::{DeclaredEnvironment, InputsObject, UnitValues};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::{GeneratedSource, ModuleFile};
use crate::source::file_types::Role;
use std::sync::Arc;

/// Returns the values of a unit, or the reason why something else may replace any of its inputs.
///
/// For [`EvaluationPurpose::Answer`], a user has asked for the values, as with `rf eval`. The defaults of
/// `get_env` then apply, and the local values are collected too.
pub(super) fn unit_values(
    unit: &TerragruntUnit,
    purpose: EvaluationPurpose,
    files: Files<'_>,
) -> Result<UnitValues, UnknownUnitInputs> {
    check_inputs_apply(unit, purpose, files)?;

    let is_answer = purpose == EvaluationPurpose::Answer;
    let evaluator = if is_answer {
        UnitEvaluator::for_answer(EnvVariables::Unset, files)
    } else {
        UnitEvaluator::new(files)
    };

    let extra = ExtraValues::of(unit, &evaluator).ok_or(UnknownUnitInputs::ExtraArguments)?;
    let [environment, arguments] =
        [extra.environment, extra.arguments].map(|sources| DeclaredEnvironment {
            sources,
            has_secret_variables: !is_answer,
            ..DeclaredEnvironment::default()
        });

    if is_answer {
        return Ok(UnitValues { environment, arguments, ..values_for_answer(unit, &evaluator) });
    }
    let inputs = Arc::clone(&files.get::<UnitInputs>(&unit.directory).objects);
    Ok(UnitValues { inputs, environment, arguments, ..UnitValues::default() })
}

/// Fails unless it is known how the inputs of a unit are merged, and which code gets them.
fn check_inputs_apply(
    unit: &TerragruntUnit,
    purpose: EvaluationPurpose,
    files: Files<'_>,
) -> Result<(), UnknownUnitInputs> {
    let unit_file = unit.configs.first().ok_or(UnknownUnitInputs::Stack)?;

    let is_answer = purpose == EvaluationPurpose::Answer;
    if unit.modules.is_empty() && !is_answer {
        return Err(UnknownUnitInputs::UnknownModule);
    }
    if unit.modules.len() > 1 {
        return Err(UnknownUnitInputs::UncertainModule);
    }

    // In a copy, a relative source can lead to a different module.
    if !is_answer && unit.instance.is_none() && may_run_in_copy(unit_file, files) {
        return Err(UnknownUnitInputs::UncertainModule);
    }

    let copy = UnitFiles::of(unit, files);
    let may_change_module = unit.unknown_files.is_some()
        || copy.changes_definitions()
        || copy.generated_files().any(|file| affects_variables(&file, files));
    if may_change_module {
        return Err(UnknownUnitInputs::AddedFiles);
    }

    if !unit.has_known_merge() {
        return Err(UnknownUnitInputs::MergeStrategy);
    }
    Ok(())
}

/// Checks whether a generated file sets variables, or overrides their definitions.
fn affects_variables(generated: &GeneratedSource, files: Files<'_>) -> bool {
    match Role::of_file(&generated.name) {
        Role::Values => true,
        Role::Override => {
            let file = ModuleFile::generated(generated, files);
            file.is_broken()
                || file.definitions.iter().any(|definition| definition.variable().is_some())
        }
        _ => false,
    }
}

/// Evaluates a unit with the defaults of `get_env`, and notes which values depend on these defaults.
fn values_for_answer(unit: &TerragruntUnit, evaluator: &UnitEvaluator<'_>) -> UnitValues {
    // This evaluator assumes nothing about the environment variables.
    let strict_evaluator = UnitEvaluator::for_answer(EnvVariables::Unknown, evaluator.files);
    let mut assumed_values = evaluate_unit(unit, evaluator);
    let certain_values = evaluate_unit(unit, &strict_evaluator);

    for address in differing_addresses(&assumed_values, &certain_values) {
        let note = format!(
            "`{address}` uses the default of `get_env`, which an environment variable can replace"
        );
        assumed_values.assumptions.insert(address, note);
    }
    assumed_values
}

fn evaluate_unit(unit: &TerragruntUnit, evaluator: &UnitEvaluator<'_>) -> UnitValues {
    let config = evaluator.config(&unit.configs[0], UnitPlace::of(unit));
    UnitValues {
        inputs: read_inputs(unit, evaluator).into(),
        locals: config.locals(),
        stack_values: config.values(),
        ..UnitValues::default()
    }
}

/// Returns the addresses of the local values and the inputs that differ between two evaluations.
fn differing_addresses(assumed_values: &UnitValues, certain_values: &UnitValues) -> Vec<String> {
    let mut addresses = Vec::new();
    for local in &assumed_values.locals {
        if !certain_values.locals.contains(local) {
            addresses.push(format!("local.{}", local.name));
        }
    }

    if let (Some(assumed), Some(certain)) =
        (&assumed_values.stack_values, &certain_values.stack_values)
    {
        let differing =
            assumed.names().into_iter().filter(|name| assumed.field(name) != certain.field(name));
        addresses.extend(differing.map(|name| format!("values.{name}")));
    }

    for input in assumed_values.inputs.iter().flat_map(|object| &object.values) {
        let name = &input.name;
        if InputsObject::last_value(&assumed_values.inputs, name)
            != InputsObject::last_value(&certain_values.inputs, name)
        {
            addresses.push(format!("var.{name}"));
        }
    }
    addresses
}
