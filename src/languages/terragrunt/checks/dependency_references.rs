//! Checks references such as `dependency.vpc.outputs.id` against the outputs and the mocks of the dependency.

use super::dependencies::dependency_module;
use super::mocks::MockOutputs;
use super::references::fitting_names;
use super::unit_module::type_in_state;
use super::{DEPENDENCY, checked_unit};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{
    NamedStep, TableChecker, TableItem, failure, named_step, unknown_name,
};
use crate::languages::terragrunt::merge_strategy::may_merge_deeply;
use crate::languages::terragrunt::placement::is_run;
use crate::languages::terragrunt::settings::required_version;
use crate::messages::{unknown_attribute, unknown_symbol};
use crate::semantic::types::{Marks, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::version::MinorRelease;
use std::path::Path;

/// The number of steps after `dependency` in `dependency.vpc.outputs.id`.
const OUTPUT_STEPS: usize = 3;

/// The release that removed `dependency.NAME.inputs`.
const INPUTS_REMOVAL: MinorRelease = MinorRelease::new(0, 91);

/// Checks a reference such as `dependency.vpc.outputs.id`. Resolves the reference if the type of the
/// output is known.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    // This call is only needed to record the use of the block, and to report an unknown label.
    checker.resolve(&DEPENDENCY, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let section = named_step(reference, 1)?;
    let block =
        checker.defining_item(checker.definition(&DEPENDENCY, label.name, attribute.file)?);

    let diagnostic = match section.name {
        "outputs" => {
            let output = named_step(reference, 2)?;
            let output_type = check_output(checker, attribute, block, reference, output, problems)?;
            return Some(ResolvedSymbol::new(output_type, OUTPUT_STEPS));
        }
        "inputs" => unavailable_inputs(section, attribute.path(), checker.files),
        // An `expansion` repeats the block, so this step can be the key of an instance.
        _ if !block.select("expansion").is_empty() => return None,
        name => unknown_attribute::missing_in_object(section.span, name, &["outputs"]),
    };
    problems.push(failure(diagnostic));
    None
}

/// Returns the diagnostic for the step `inputs` in `dependency.vpc.inputs`, in the file at `path`.
fn unavailable_inputs(step: NamedStep<'_>, path: &Path, files: Files<'_>) -> Diagnostic {
    let help = "Terragrunt 0.91 and later cannot read the inputs of a dependency; use an output";
    let is_removed = required_version(path, files).is_at_least(INPUTS_REMOVAL);
    unknown_symbol::unavailable(step.span, "inputs", help).at_most(Severity::error_if(is_removed))
}

/// Checks the name of an output of the dependency that `block` defines, and returns its type. Returns
/// `None` if the type is not known, or after reporting that there is no such output.
fn check_output<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    block: TableItem<'a>,
    reference: &ValueReference<'_>,
    output: NamedStep<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<Type> {
    let path = attribute.path();
    let mocks = MockOutputs::of(checker, block);
    let may_be_mocked = mocks.may_have(output.name);

    // The mocks may provide the output even if the module does not.
    if may_be_mocked && mocks.may_apply_with_state {
        return None;
    }

    // A deep merge can change the block.
    if may_merge_deeply(path, checker.files) {
        return None;
    }

    // Only a unit file is checked. The block of a shared file can be changed by each unit that includes it.
    let unit = checked_unit(checker)?;

    let has_only_mocks = mocks.skips_real_outputs;
    let (outputs, module) = match mocks.outputs {
        Some(mock_outputs) if has_only_mocks => (mock_outputs, None),
        _ => {
            let module = dependency_module(&unit, block.label()?, checker.files)?;
            (module.outputs.clone()?, Some(module))
        }
    };

    // The output exists, and there is no type to return. This saves the search in `is_run`.
    let output_type = outputs.field(output.name);
    if output_type.is_some_and(Type::is_unknown) {
        return None;
    }

    // In another directory, `config_path` can lead to a different unit.
    if !is_run(&unit, checker.files) {
        return None;
    }

    // The state can come from a different version of the module, so mistakes with the type are warnings.
    if let Some(output_type) = output_type {
        return Some(type_in_state(output_type).marked(Marks::DEFERRED));
    }

    let candidates = fitting_names(&outputs, reference, OUTPUT_STEPS);
    let suggestion = checker.similar_name_budget.similar_name(output.name, candidates);

    // The state can still have an output that the module no longer has. So an unknown name is only an error
    // if the state is never read, or if the name looks like a typo and no mock provides it.
    let is_typo = suggestion.is_some() && !may_be_mocked;
    let severity = Severity::error_if(has_only_mocks || is_typo);

    let noun = if has_only_mocks { "mock output" } else { "output" };
    let diagnostic = unknown_name(attribute, output.span, noun, output.name, suggestion);
    let diagnostic = match module {
        Some(module) => module.qualify(diagnostic),
        None => diagnostic,
    };
    problems.push(failure(diagnostic.at_most(severity)));
    None
}
