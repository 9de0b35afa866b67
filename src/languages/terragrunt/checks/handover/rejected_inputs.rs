//! Reports the inputs of a unit that Terraform rejects, as far as the check of the unit file cannot see them.

use super::HandoverMistakes;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::deployment::{InputEntry, InputsObject};
use crate::languages::terraform::typing::inputs::CheckedValue;
use crate::languages::terraform::typing::unit_inputs::{DeclaredType, check_input};
use crate::languages::terraform::typing::{ModuleInterface, ValueSite};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::checks::inputs::input_override::InputOverride;
use crate::languages::terragrunt::known_inputs::{UnitInputs, read_inputs};
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, UnitEvaluator};
use crate::languages::terragrunt::model::unit_module::UnitModule;
use crate::messages::{unknown_argument, wrong_type};
use crate::semantic::types::{Certainty, StepBudget, Type};
use crate::suggest::similar_name;
use crate::syntax::document::Document;
use foldhash::HashSet;
use std::borrow::Cow;
use std::path::Path;
use std::rc::Rc;

/// Checks the merged inputs of a unit.
pub(in crate::languages::terragrunt::checks) fn check(
    unit: &TerragruntUnit,
    copy: UnitFiles<'_>,
    mistakes: &mut HandoverMistakes,
) {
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

/// Returns the inputs that Terraform cannot parse, or cannot convert to the type of their variable. For an instance,
/// it also returns those that fail a validation. For any other unit, the check of its module reports these.
fn find_rejected_inputs<'a>(
    unit: &TerragruntUnit,
    objects: &'a [InputsObject],
    copy: UnitFiles<'_>,
) -> Vec<(&'a str, ConfigFailure)> {
    let files = copy.files;
    let module = files.get::<UnitModule>(&unit.directory);
    let interface = ModuleInterface::of(copy.module, files);
    let budget = Rc::new(StepBudget::for_size(0));

    let diagnose = |input: &InputEntry, object: &InputsObject| {
        if !module.variables.contains(&*input.name) {
            return find_misspelled_value(input, unit, objects, files);
        }
        if let Some(variable) = module.added_variables.get(&*input.name) {
            // The variable may be secret, so the value is not shown.
            let declared = variable.declared_type.as_ref()?;
            return find_unparsable_text(input, declared)
                .or_else(|| find_wrong_type(input, &input.value.clone().hidden(), declared));
        }

        let declared = DeclaredType::of(&input.name, &interface)?;
        let wrong_type = || {
            let value = interface.hide_secret_input(&input.name, input.value.clone());
            find_wrong_type(input, &value, &declared).filter(|_| is_type_checked_here(object, unit))
        };
        let failed_validation = || {
            unit.instance.as_ref()?;
            first_failure(check_input(input, object, &interface, &budget, files)?.1)
        };
        find_unparsable_text(input, &declared).or_else(wrong_type).or_else(failed_validation)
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

/// Converts the `value` of an input to the type of its variable.
fn find_wrong_type(
    input: &InputEntry,
    value: &Type,
    declared: &DeclaredType,
) -> Option<Diagnostic> {
    let DeclaredType::Written(constraint) = declared else { return None };
    let site = ValueSite { name: Cow::Borrowed(&input.name), span: input.value_span, syntax: None };

    let mut checked = site.convert(&declared.receive(value)?, constraint);
    checked.problems.retain(|problem| problem.certainty == Certainty::Always);
    first_failure(checked)
}

/// Checks whether a wrong type in an `object` is certain to reach Terraform, and is not left to the check of the module.
fn is_type_checked_here(object: &InputsObject, unit: &TerragruntUnit) -> bool {
    if unit.instance.is_some() {
        return object.needs_type_check;
    }

    // With a deep merge, an included file can add the attributes that an object lacks.
    !object.needs_type_check && !unit.may_merge_deeply
}

pub(crate) fn first_failure(checked: CheckedValue) -> Option<Diagnostic> {
    let failure = checked.problems.into_iter().find(|problem| !problem.is_reported_in_try)?;
    Some(failure.diagnostic)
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
    if !module.is_known() || unit.configs.iter().any(|config| has_name(config, &input.name, files))
    {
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

/// Checks whether the code in a file may have a name or a string that equals `name`, as `values.size` and
/// `lookup(values, "size")` do.
fn has_name(config: &Path, name: &str, files: Files<'_>) -> bool {
    let file = files.get::<ParsedFile>(config);
    let Some(Document::Native { tokens, .. }) = file.document() else { return true };
    tokens.iter().any(|token| token.text(&file.text) == name)
}
