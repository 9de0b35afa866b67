//! Checks references such as `dependency.vpc.outputs.id` against the outputs and the mocks of the dependency.

use super::DEPENDENCY;
use super::dependencies::dependency_outputs;
use super::leniency::required_version;
use crate::diagnostic::Severity;
use crate::messages::{unknown_attribute, unknown_symbol};
use crate::table_checker::{
    Checker, Item, NamedStep, failure, fits_step, named_step, unknown_name,
};
use crate::terragrunt::readers::{own_unit, runs_in_place};
use crate::terragrunt::settings::may_merge_deeply;
use crate::types::{Marks, Problem, Reference, Type, UNKNOWN_GAP};
use crate::version::Release;

/// The number of steps in `dependency.vpc.outputs.id`.
const OUTPUT_STEPS: usize = 3;

/// Checks a reference such as `dependency.vpc.outputs.id`. Returns the type of the output if that is known,
/// and the number of steps up to it.
pub(super) fn check<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    reference: &Reference<'_>,
    problems: &mut Vec<Problem>,
) -> Option<(Type, usize)> {
    checker.resolve(&DEPENDENCY, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let part = named_step(reference, 1)?;
    let block = checker.defining(checker.definition(&DEPENDENCY, label.name, attribute.file)?);

    let mistake = match (part.name, named_step(reference, 2)) {
        ("outputs", Some(output)) => {
            let output_type = check_output(checker, attribute, block, reference, output, problems)?;
            return Some((output_type, OUTPUT_STEPS));
        }
        ("outputs", None) => return None,
        ("inputs", _) => {
            let help = "Terragrunt 1.0 cannot read the inputs of a dependency; use an output";
            let severity = Severity::error_if(
                required_version(attribute.path(), checker.files).is_at_least(Release::new(1, 0)),
            );
            unknown_symbol::unavailable(part.span, "inputs", help).at_most(severity)
        }
        // An `expansion` repeats the block, so this step can be the key of an instance.
        _ if !block.select("expansion").is_empty() => return None,
        _ => unknown_attribute::of_object(part.span, part.name, &["outputs"]),
    };
    problems.push(failure(mistake));
    None
}

/// The `mock_outputs` of a `dependency` block, and the settings that decide when they apply.
struct Mocks {
    outputs: Option<Type>,
    /// Whether `apply` may still use them once the dependency has a state. By default, it does not.
    may_apply_with_state: bool,
    /// Whether `skip_outputs` is true, so that the real outputs are never read.
    skips_real_outputs: bool,
}

impl Mocks {
    fn of<'a>(checker: &mut Checker<'a>, block: Item<'a>) -> Self {
        let outputs = block.attribute("mock_outputs").map(|mocks| checker.type_of(mocks));
        // A setting with its default changes nothing.
        let has_setting = block.children().any(|item| {
            (item.name() == "skip_outputs" || item.name().ends_with("with_state")) && {
                let value = checker.type_of(item);
                value.as_bool() != Some(false) && value.as_str() != Some("no_merge")
            }
        });
        let commands = block.attribute("mock_outputs_allowed_terraform_commands");
        let may_apply_with_state = has_setting
            && commands
                .is_none_or(|commands| allows(&checker.type_of(commands), "apply") != Some(false));

        let skips_real_outputs = block
            .attribute("skip_outputs")
            .is_some_and(|skip| checker.type_of(skip).as_bool() == Some(true));
        Self { outputs, may_apply_with_state, skips_real_outputs }
    }

    fn may_have(&self, name: &str) -> bool {
        let Some(outputs) = &self.outputs else { return false };
        outputs.fields().is_none() || outputs.field(name).is_some()
    }
}

/// Returns whether the list of the commands that use mocks allows `command`, if that is known. An empty list
/// stands for all.
pub(super) fn allows(commands: &Type, command: &str) -> Option<bool> {
    let is_listed = commands.parts().any(|listed| listed.as_str() == Some(command));
    commands.is_constant().then(|| is_listed || commands.length().unwrap_or(0) == 0)
}

/// Checks the name of an output of the dependency that `block` defines, and returns its type. Returns
/// `None` if the type is not known, or after reporting that there is no such output.
fn check_output<'a>(
    checker: &mut Checker<'a>,
    attribute: Item<'a>,
    block: Item<'a>,
    reference: &Reference<'_>,
    output: NamedStep<'_>,
    problems: &mut Vec<Problem>,
) -> Option<Type> {
    let path = attribute.path();
    let mocks = Mocks::of(checker, block);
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

    let fields = outputs.fields().unwrap_or_default().iter();
    let fitting = fields.filter(|field| fits_step(&field.of, reference, OUTPUT_STEPS));
    let suggestion = checker.searches.similar_name(output.name, fitting.map(|field| &*field.name));

    // The state can still have an output that the module no longer has. So an unknown name is only an error
    // if the state is never read, or if the name looks like a typo and no mock provides it.
    let severity = Severity::error_if(has_only_mocks || (suggestion.is_some() && !may_be_mocked));
    let noun = if has_only_mocks { "mock output" } else { "output" };
    let unknown = unknown_name(attribute, output.span, noun, output.name, suggestion);
    problems.push(failure(unknown.at_most(severity)));
    None
}

/// Returns the type of an output in the state, which can be older than the code. Of a string, the first letter is
/// kept too, since it shows that the text is not JSON.
pub(super) fn as_stored(output: &Type) -> Type {
    match output.text().and_then(|text| text.chars().next()) {
        Some(letter) if letter.is_alphabetic() => {
            Type::partial(&format!("{letter}{UNKNOWN_GAP}")).hidden()
        }
        _ => output.erased(),
    }
}
