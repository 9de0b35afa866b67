//! Reports the inputs of a unit that Terraform rejects, as far as the check of the unit file cannot see them.

use super::handover::HandoverMistakes;
use super::input_override::InputOverride;
use super::unit_module::UnitModule;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::messages::{unknown_argument, wrong_type};
use crate::suggest::similar_name;
use crate::terraform::deployment::{InputEntry, InputsObject};
use crate::terraform::typing::inputs::CheckedValue;
use crate::terraform::typing::{ModuleInterface, ValueSite};
use crate::terraform::unit_files::UnitFiles;
use crate::terraform::unit_inputs::{DeclaredType, check_input};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::{ConfigFailure, UnitEvaluator};
use crate::terragrunt::known_inputs::{UnitInputs, read_inputs};
use crate::text::find_word;
use crate::types::StepBudget;
use foldhash::HashSet;
use std::borrow::Cow;
use std::rc::Rc;

/// Checks the merged inputs of a unit.
pub(super) fn check(unit: &TerragruntUnit, copy: UnitFiles<'_>, mistakes: &mut HandoverMistakes) {
    let files = copy.files;
    let objects = &files.get::<UnitInputs>(&unit.directory).objects;

    // Only a message needs the secrets to be marked, which takes a search of the repository.
    if !find_rejected_inputs(unit, objects, copy).is_empty() {
        let objects = read_inputs(unit, &UnitEvaluator::for_messages(files));
        for (name, failure) in find_rejected_inputs(unit, &objects, copy) {
            match InputOverride::of(name, copy) {
                InputOverride::Never => mistakes.failures.push(failure),
                InputOverride::ByArgument => {
                    mistakes.omissions.push(UncheckedValues::InputBeforePlan);
                }
                InputOverride::Always | InputOverride::Unknown => {}
            }
        }
    }

    let added_variables = &files.get::<UnitModule>(&unit.directory).added_variables;
    if added_variables.iter().any(|(name, variable)| {
        variable.has_validation && InputsObject::last_value(objects, name).is_some()
    }) {
        mistakes.omissions.push(UncheckedValues::AddedValidation);
    }
}

/// Returns the inputs whose text Terraform cannot parse. For an instance, it also returns those that fail the type or a
/// validation of their variable. The check of any other unit, or that of its module, reports these.
fn find_rejected_inputs<'a>(
    unit: &TerragruntUnit,
    objects: &'a [InputsObject],
    copy: UnitFiles<'_>,
) -> Vec<(&'a str, ConfigFailure)> {
    let files = copy.files;
    let module = files.get::<UnitModule>(&unit.directory);
    let interface = ModuleInterface::of(copy.module, files);
    let budget = Rc::new(StepBudget::for_size(0));

    let diagnose = |input: &InputEntry, object| {
        if !module.variables.contains(&*input.name) {
            return find_misspelled_value(input, unit, objects, files);
        }
        if let Some(variable) = module.added_variables.get(&*input.name) {
            let declared = variable.declared_type.as_ref()?;
            return find_unparsable_text(input, declared)
                .or_else(|| find_wrong_type(input, declared));
        }

        let unparsable = find_unparsable_text(input, &DeclaredType::of(&input.name, &interface)?);
        if unparsable.is_some() || unit.instance.is_none() {
            return unparsable;
        }
        first_failure(check_input(input, object, &interface, &budget, files)?.1)
    };

    // Only the last value of each input counts.
    let mut seen_names = HashSet::default();
    let mut failures = Vec::new();
    for object in objects.iter().rev().take_while(|object| object.is_complete) {
        for input in object.values.iter().filter(|input| seen_names.insert(&input.name)) {
            if let Some(diagnostic) = diagnose(input, object) {
                failures.push((&*input.name, ConfigFailure::new(&object.path, diagnostic)));
            }
        }
    }
    failures
}

fn find_unparsable_text(input: &InputEntry, declared: &DeclaredType) -> Option<Diagnostic> {
    declared.cannot_parse(&input.value).then(|| {
        wrong_type::unparsable_input(input.value_span, &input.name, input.value.is_primitive())
    })
}

/// Converts an input for a variable that the unit adds. The variable may be secret, so the value is not shown.
fn find_wrong_type(input: &InputEntry, declared: &DeclaredType) -> Option<Diagnostic> {
    let DeclaredType::Written(constraint) = declared else { return None };
    let site = ValueSite { name: Cow::Borrowed(&input.name), span: input.value_span, syntax: None };
    first_failure(site.convert(&declared.receive(&input.value)?.hidden(), constraint))
}

fn first_failure(checked: CheckedValue) -> Option<Diagnostic> {
    let failure = checked.problems.into_iter().find(|problem| !problem.is_reported_in_try)?;
    Some(failure.diagnostic.into_public())
}

/// Returns the diagnostic for a typo in the `values` of an instance that passes all of them on, as with
/// `inputs = values`.
fn find_misspelled_value(
    input: &InputEntry,
    unit: &TerragruntUnit,
    objects: &[InputsObject],
    files: Files<'_>,
) -> Option<Diagnostic> {
    let instance = unit.instance.as_ref()?;
    instance.values.field(&input.name)?;

    // The unit may use the value itself, and its own keys are compared with the module anyway.
    let module = files.get::<UnitModule>(&unit.directory);
    if !module.is_known() || find_word(&files.text(&instance.config)?, &input.name).is_some() {
        return None;
    }

    let is_set = |name: &str| {
        objects.iter().flat_map(|object| &object.values).any(|input| input.name == name)
    };
    let unset_variables: Vec<&str> =
        module.variables.iter().map(String::as_str).filter(|name| !is_set(name)).collect();
    let suggestion = similar_name(&input.name, &unset_variables)?;
    Some(unknown_argument::ignored(input.name_span, &input.name, Some(suggestion)))
}
