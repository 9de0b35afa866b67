//! Compares a reference such as `dependency.vpc.outputs.id` with the outputs and the mocks of the dependency.

use super::evaluation::step_name;
use super::experiments::{OUTPUTS_BLOCK, has_block};
use super::possible_names::fitting_names;
use super::settings::allowed_releases_at;
use super::unit::{MissingOutputs, TerragruntUnit, UnitDependencies, UnitDependency};
use super::unit_module::{UnitModule, reason_for_unknown_module, type_in_state};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{OmissionReason, UncheckedValues};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{NamedStep, named_step, unknown_name_in};
use crate::messages::{unknown_attribute, unknown_symbol};
use crate::semantic::types::{Type, ValueReference};
use crate::suggest::SuggestionBudget;
use crate::version::MinorRelease;
use std::path::Path;
use std::sync::Arc;

/// The number of steps after `dependency` in `dependency.vpc.outputs.id`.
pub(crate) const OUTPUT_STEPS: usize = 3;

/// The release that removed `dependency.NAME.inputs`.
const INPUTS_REMOVAL: MinorRelease = MinorRelease::new(0, 91);

/// The result of comparing a reference with its dependency.
#[expect(clippy::large_enum_variant, reason = "it is only returned, and never stored")]
pub(crate) enum ReferenceVerdict {
    /// It has the type of the output, if that is known.
    Valid(Option<Type>),
    Mistake(Diagnostic),
    Unchecked(OmissionReason),
}

/// Compares a reference in the file at `path` with the merged `dependency` that it names.
pub(crate) fn check_reference(
    reference: &ValueReference<'_>,
    dependency: &UnitDependency,
    path: &Path,
    budget: &mut SuggestionBudget,
    files: Files<'_>,
) -> ReferenceVerdict {
    if let Some(diagnostic) = check_section(reference, dependency.is_repeated, path, files) {
        return ReferenceVerdict::Mistake(suggest_outputs(
            diagnostic, reference, dependency, files,
        ));
    }
    if let Some(section) = named_step(reference, 1).filter(|section| section.name == "outputs")
        && let Some(cause) = dependency.why_no_outputs()
    {
        if declares_outputs(dependency, files) {
            return ReferenceVerdict::Unchecked(UncheckedValues::ExperimentalBlock.into());
        }

        let help = match cause {
            MissingOutputs::Disabled => {
                "the dependency sets `enabled = false`; add `mock_outputs`, or wrap this in `try`"
            }
            MissingOutputs::Skipped => {
                "the dependency sets `skip_outputs`; remove that, or add `mock_outputs`"
            }
            MissingOutputs::MocksNotAllowed => {
                "the dependency sets `skip_outputs`; remove that, or add `plan` to `mock_outputs_allowed_terraform_commands`"
            }
        };
        return ReferenceVerdict::Mistake(unknown_symbol::unavailable(
            section.span,
            "outputs",
            help,
        ));
    }
    let (Some("outputs"), Some(output)) = (step_name(reference, 1), named_step(reference, 2))
    else {
        return ReferenceVerdict::Valid(None);
    };

    let outputs = match outputs_for(output.name, dependency, files) {
        Ok(outputs) => outputs,
        Err(reason) => return ReferenceVerdict::Unchecked(reason),
    };
    if outputs.fields().is_none() || outputs.field(output.name).is_some() {
        let known_type = outputs.field(output.name).filter(|field| !field.is_unknown());
        return ReferenceVerdict::Valid(known_type.map(type_in_state));
    }

    if declares_outputs(dependency, files) {
        return ReferenceVerdict::Unchecked(UncheckedValues::ExperimentalBlock.into());
    }

    let candidates = fitting_names(&outputs, reference, OUTPUT_STEPS);
    let suggestion = budget.similar_name(output.name, candidates);

    // The state can still have an output that the module no longer has. So an unknown name is only an error
    // if the state is never read, or if the name looks like a typo and no mock provides it.
    let has_only_mocks = dependency.has_only_mocks();
    let is_typo = suggestion.is_some() && !dependency.mocks.may_have(output.name);
    let severity = Severity::error_if(has_only_mocks || is_typo);

    let noun = if has_only_mocks { "mock output" } else { "output" };
    let file = files.get::<ParsedFile>(path);
    let code = file.text.get(output.span.range()).unwrap_or_default();
    let diagnostic =
        unknown_name_in(code, output.span, noun, output.name, suggestion).at_most(severity);

    let module = dependency.target.as_ref().filter(|_| !has_only_mocks);
    ReferenceVerdict::Mistake(match module {
        Some(directory) => files.get::<UnitModule>(directory).qualify(diagnostic),
        None => diagnostic,
    })
}

/// Checks whether the unit of a dependency has an `outputs` block, which can supply outputs and mocks.
fn declares_outputs(dependency: &UnitDependency, files: Files<'_>) -> bool {
    let target = dependency.target.as_ref();
    target.is_some_and(|target| has_block(&files.get(target), OUTPUTS_BLOCK, files))
}

/// Adds the fix from `dependency.vpc.id` to `dependency.vpc.outputs.id`, unless there's a fix already.
pub(crate) fn suggest_outputs(
    diagnostic: Diagnostic,
    reference: &ValueReference<'_>,
    dependency: &UnitDependency,
    files: Files<'_>,
) -> Diagnostic {
    match named_step(reference, 1) {
        Some(step) if diagnostic.fix.is_none() && may_be_output(step, dependency, files) => {
            diagnostic.suggest(step.span, &format!("outputs.{}", step.name))
        }
        _ => diagnostic,
    }
}

/// Checks whether the `id` in `dependency.vpc.id` only lacks the `outputs.` before it.
fn may_be_output(step: NamedStep<'_>, dependency: &UnitDependency, files: Files<'_>) -> bool {
    const OTHER_PARTS: [&str; 6] =
        ["config_path", "enabled", "inputs", "locals", "mock_outputs", "skip_outputs"];

    let is_after_dot = step.span.len() == step.name.len();
    let is_missing = outputs_for(step.name, dependency, files)
        .is_ok_and(|outputs| outputs.fields().is_some() && outputs.field(step.name).is_none());
    is_after_dot && !is_missing && !OTHER_PARTS.contains(&step.name)
}

/// Returns the diagnostic for a step after the label that is not `outputs`.
pub(crate) fn check_section(
    reference: &ValueReference<'_>,
    is_block_repeated: bool,
    path: &Path,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let section = named_step(reference, 1)?;
    match section.name {
        "outputs" => None,
        "inputs" => Some(unavailable_inputs(section, path, files)),
        // An `expansion` repeats the block, so this step can be the key of an instance.
        _ if is_block_repeated => None,
        name => Some(unknown_attribute::missing_in_object(section.span, name, &["outputs"])),
    }
}

/// Returns the diagnostic for the step `inputs` in `dependency.vpc.inputs`, in the file at `path`.
fn unavailable_inputs(step: NamedStep<'_>, path: &Path, files: Files<'_>) -> Diagnostic {
    let help = "Terragrunt 0.91 and later cannot read the inputs of a dependency; use an output";
    let is_removed = allowed_releases_at(path, files).is_at_least(INPUTS_REMOVAL);
    unknown_symbol::unavailable(step.span, "inputs", help).at_most(Severity::error_if(is_removed))
}

/// Returns the object in which Terragrunt looks up the output `name`, or the reason why that is not known.
pub(crate) fn outputs_for(
    name: &str,
    dependency: &UnitDependency,
    files: Files<'_>,
) -> Result<Type, OmissionReason> {
    let UnitDependency { mocks, target, .. } = dependency;

    // The mocks may provide the output even if the module does not.
    if mocks.may_have(name) && mocks.may_apply_with_state {
        return Ok(Type::UNKNOWN);
    }

    match (&mocks.outputs, target) {
        _ if dependency.has_unknown_merge => Err(UncheckedValues::UnknownMergeOfDependency.into()),
        (Some(mock_outputs), _) if dependency.has_only_mocks() => Ok(mock_outputs.clone()),
        _ if dependency.enabled != Some(true) => Err(UncheckedValues::DisabledDependency.into()),
        (_, None) => Err(UncheckedValues::UnknownDependency.into()),
        (_, Some(target)) => match &files.get::<UnitModule>(target).outputs {
            Some(outputs) => Ok(outputs.clone()),
            None => {
                reason_for_unknown_module(&files.get(target), files).map_or(Ok(Type::UNKNOWN), Err)
            }
        },
    }
}

/// Returns the module of the dependency with this label.
pub(crate) fn dependency_module(
    unit: &TerragruntUnit,
    label: &str,
    files: Files<'_>,
) -> Option<Arc<UnitModule>> {
    let dependencies = files.get::<UnitDependencies>(&unit.directory);
    Some(files.get(dependencies.find(label)?.target.as_ref()?))
}
