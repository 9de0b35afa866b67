//! Checks references such as `dependency.vpc.outputs.id` against the outputs and the mocks of the dependency.

use super::DEPENDENCY;
use super::dependencies::dependency_outputs;
use super::leniency::required_version;
use super::mocks::MockOutputs;
use super::references::{ResolvedStart, fitting_names};
use super::unit_module::as_stored;
use crate::diagnostic::Severity;
use crate::messages::{unknown_attribute, unknown_symbol};
use crate::table_checker::{NamedStep, TableChecker, TableItem, failure, named_step, unknown_name};
use crate::terragrunt::placement::runs_in_place;
use crate::terragrunt::settings::may_merge_deeply;
use crate::terragrunt::unit::own_unit;
use crate::types::{Marks, Type, TypeProblem, ValueReference};
use crate::version::MinorRelease;

/// The number of steps in `dependency.vpc.outputs.id`.
const OUTPUT_STEPS: usize = 3;

/// Checks a reference such as `dependency.vpc.outputs.id`. Returns the type of the output if that is known,
/// and the number of steps up to it.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedStart> {
    checker.resolve(&DEPENDENCY, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let section = named_step(reference, 1)?;
    let block =
        checker.defining_item(checker.definition(&DEPENDENCY, label.name, attribute.file)?);

    let diagnostic = match (section.name, named_step(reference, 2)) {
        ("outputs", Some(output)) => {
            let output_type = check_output(checker, attribute, block, reference, output, problems)?;
            return Some((output_type, OUTPUT_STEPS));
        }
        ("outputs", None) => return None,
        ("inputs", _) => {
            let help = "Terragrunt 1.0 cannot read the inputs of a dependency; use an output";
            let version = required_version(attribute.path(), checker.files);
            let severity = Severity::error_if(version.is_at_least(MinorRelease::new(1, 0)));
            unknown_symbol::unavailable(section.span, "inputs", help).at_most(severity)
        }
        // An `expansion` repeats the block, so this step can be the key of an instance.
        _ if !block.select("expansion").is_empty() => return None,
        _ => unknown_attribute::of_object(section.span, section.name, &["outputs"]),
    };
    problems.push(failure(diagnostic));
    None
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

    // Another file may change the block: through a deep merge, or because it includes this file.
    if may_merge_deeply(path, checker.files) || own_unit(path, checker.files).is_none() {
        return None;
    }

    let has_only_mocks = mocks.skips_real_outputs;
    let outputs = match mocks.outputs {
        Some(mocked) if has_only_mocks => mocked,
        _ => dependency_outputs(path, block.label()?, checker.files)?,
    };

    // `runs_in_place` searches the repository, so it is skipped if there is no type to return.
    let output_type = outputs.field(output.name);
    if output_type.is_some_and(Type::is_unknown) || !runs_in_place(path, checker.files) {
        return None;
    }

    // The state can come from a different version of the module, so mistakes with the type are warnings.
    if let Some(output_type) = output_type {
        return Some(as_stored(output_type).marked(Marks::DEFERRED));
    }

    let candidates = fitting_names(&outputs, reference, OUTPUT_STEPS);
    let suggestion = checker.similar_name_budget.similar_name(output.name, candidates);

    // The state can still have an output that the module no longer has. So an unknown name is only an error
    // if the state is never read, or if the name looks like a typo and no mock provides it.
    let severity = Severity::error_if(has_only_mocks || (suggestion.is_some() && !may_be_mocked));
    let noun = if has_only_mocks { "mock output" } else { "output" };
    let unknown = unknown_name(attribute, output.span, noun, output.name, suggestion);
    problems.push(failure(unknown.at_most(severity)));
    None
}
