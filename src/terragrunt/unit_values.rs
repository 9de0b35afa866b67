//! The values with which the module of a unit is evaluated, and the reasons why they may not be known.

use super::arguments::value_sources;
use super::evaluation::{EnvVariables, UnitEvaluator};
use super::known_inputs::{UnitInputs, read_inputs};
use super::placement::is_template;
use super::settings::{MergeStrategy, merge_strategies};
use crate::db::Files;
use crate::diagnostic::omission::UnknownUnitInputs;
use crate::terraform::deployment::{Deployment, GeneratedSource, InputsObject, UnitValues};
use crate::terraform::environments::declared::DeclaredEnvironment;
use crate::terraform::evaluation::EvaluationPurpose;
use crate::terraform::model::{ModuleFile, Role, module_paths};
use std::sync::Arc;

/// Returns the values of a unit, or the reason why something else may replace any of its inputs.
pub(super) fn unit_values(
    unit: &Deployment,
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

    let sources = value_sources(unit, &evaluator).ok_or(UnknownUnitInputs::ExtraArguments)?;
    let arguments = DeclaredEnvironment {
        sources,
        has_secret_variables: !is_answer,
        ..DeclaredEnvironment::default()
    };

    if is_answer {
        return Ok(UnitValues { arguments, ..values_for_answer(unit, &evaluator) });
    }
    let inputs = Arc::clone(&files.get::<UnitInputs>(&unit.directory).objects);
    Ok(UnitValues { inputs, arguments, ..UnitValues::default() })
}

/// Fails unless it is known how the inputs of a unit are merged, and which code gets them.
fn check_inputs_apply(
    unit: &Deployment,
    purpose: EvaluationPurpose,
    files: Files<'_>,
) -> Result<(), UnknownUnitInputs> {
    let own_config = unit.configs.first().ok_or(UnknownUnitInputs::Stack)?;

    let is_answer = purpose == EvaluationPurpose::Answer;
    if unit.modules.is_empty() && !is_answer {
        return Err(UnknownUnitInputs::UnknownModule);
    }
    if unit.modules.len() > 1 || (!is_answer && is_template(own_config, files)) {
        return Err(UnknownUnitInputs::UncertainModule);
    }

    if unit.is_partial
        || replaces_code(unit, files)
        || unit.generated.iter().any(|file| affects_variables(file, files))
    {
        return Err(UnknownUnitInputs::AddedFiles);
    }

    let has_supported_strategies = merge_strategies(own_config, files).iter().all(|strategy| {
        matches!(strategy, MergeStrategy::Shallow | MergeStrategy::Deep | MergeStrategy::NoMerge)
    });
    if !has_supported_strategies {
        return Err(UnknownUnitInputs::MergeStrategy);
    }
    Ok(())
}

/// Checks whether a file that Terragrunt copies from the unit replaces or overrides a file of its module.
fn replaces_code(unit: &Deployment, files: Files<'_>) -> bool {
    let Some(module) = unit.modules.first() else { return false };
    if *module == unit.directory {
        return false;
    }

    module_paths(&unit.directory, files).iter().any(|path| {
        Role::of_file(path) == Role::Override
            || files.file(module, path.file_name().unwrap_or_default()).is_some()
    })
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
fn values_for_answer(unit: &Deployment, with_defaults: &UnitEvaluator<'_>) -> UnitValues {
    let without_defaults = UnitEvaluator::for_answer(EnvVariables::Unknown, with_defaults.files);
    let mut assumed = evaluate_unit(unit, with_defaults);
    let certain = evaluate_unit(unit, &without_defaults);

    for address in differing_addresses(&assumed, &certain) {
        let note = format!(
            "`{address}` uses the default of `get_env`, which an environment variable can replace"
        );
        assumed.assumptions.insert(address, note);
    }
    assumed
}

fn evaluate_unit(unit: &Deployment, evaluator: &UnitEvaluator<'_>) -> UnitValues {
    UnitValues {
        inputs: read_inputs(unit, evaluator).into(),
        locals: evaluator.config(&unit.configs[0], &unit.directory).locals(),
        ..UnitValues::default()
    }
}

/// Returns the addresses of the local values and the inputs in `assumed` that differ in `certain`.
fn differing_addresses(assumed: &UnitValues, certain: &UnitValues) -> Vec<String> {
    let mut addresses = Vec::new();
    for local in &assumed.locals {
        if !certain.locals.contains(local) {
            addresses.push(format!("local.{}", local.name));
        }
    }

    for input in assumed.inputs.iter().flat_map(|object| &object.values) {
        let name = &input.name;
        if InputsObject::last_value(&assumed.inputs, name)
            != InputsObject::last_value(&certain.inputs, name)
        {
            addresses.push(format!("var.{name}"));
        }
    }
    addresses
}
