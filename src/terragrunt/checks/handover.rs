//! The mistakes that show when Terragrunt hands a unit over to Terraform, in its files or in its inputs.

use super::input_types::may_be_overridden;
use super::unit_module::UnitModule;
use super::{added_code, copied_paths, generated_files, remote_state};
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::messages::{unknown_argument, wrong_type};
use crate::suggest::similar_name;
use crate::terraform::copies::is_downloaded_module;
use crate::terraform::deployment::{InputEntry, InputsObject};
use crate::terraform::model::module_paths;
use crate::terraform::typing::ModuleInterface;
use crate::terraform::unit_files::UnitFiles;
use crate::terraform::unit_inputs::{check_input, is_unparsable};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::{ConfigFailure, UnitEvaluator};
use crate::terragrunt::known_inputs::{UnitInputs, read_inputs};
use crate::terragrunt::placement::is_run;
use crate::text::find_word;
use crate::types::StepBudget;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// The mistakes in the handover of the unit in a directory.
#[derive(Default)]
pub(super) struct HandoverMistakes {
    pub(super) failures: Vec<ConfigFailure>,
    /// The files of the module. A change in them can cause the failures too.
    pub(super) module_files: BTreeSet<PathBuf>,
    /// Whether the copy has a mistake that is not reported, since a hook may repair it.
    pub(super) depends_on_hook: bool,
}

impl Derived for HandoverMistakes {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let Ok(location) = unit.locate_module(files) else { return Self::default() };

        // The run lists such a unit as not checked.
        if unit.may_generate_more {
            return Self::default();
        }

        // A module in `.terragrunt-cache` has the files of an earlier run.
        let copy = UnitFiles { unit: &unit, module: &location.directory, files };
        let mut failures = Vec::new();
        if !is_downloaded_module(copy.module) {
            failures.extend(copied_paths::check(&unit, copy));
            failures.extend(generated_files::check(copy));
            failures.extend(added_code::check_copied(&unit, copy));
            failures.extend(remote_state::check_backend_block(&unit, copy));
        }

        let depends_on_hook = unit.runs_script && !failures.is_empty();
        if depends_on_hook {
            failures.clear();
        }

        // Only a message needs the secrets to be marked, which takes a search of the repository.
        if !find_rejected_inputs(&unit, &files.get::<UnitInputs>(directory).objects, copy)
            .is_empty()
            && !copy.changes_definitions()
        {
            let inputs = read_inputs(&unit, &UnitEvaluator::for_messages(files));
            failures.extend(find_rejected_inputs(&unit, &inputs, copy));
        }

        if (failures.is_empty() && !depends_on_hook) || !is_run(&unit, files) {
            return Self::default();
        }
        for failure in &mut failures {
            failure.diagnostic =
                files.get::<UnitModule>(directory).qualify(failure.diagnostic.clone());
        }
        let module_files = module_paths(copy.module, files).into_iter().collect();
        Self { failures, module_files, depends_on_hook }
    }
}

/// Returns the inputs whose text Terraform cannot parse. For an instance, it also returns those that fail the type or a
/// validation of their variable. The check of any other unit, or that of its module, reports these.
fn find_rejected_inputs(
    unit: &TerragruntUnit,
    objects: &[InputsObject],
    copy: UnitFiles<'_>,
) -> Vec<ConfigFailure> {
    let files = copy.files;
    let interface = ModuleInterface::of(copy.module, files);
    let budget = Rc::new(StepBudget::for_size(0));

    // Only the last value of each input counts.
    let mut seen_names = HashSet::default();
    let mut failures = Vec::new();
    for object in objects.iter().rev().take_while(|object| object.is_complete) {
        for input in object.values.iter().filter(|input| seen_names.insert(&input.name)) {
            let diagnostic = if is_unparsable(&input.name, &input.value, &interface) {
                let is_used = !may_be_overridden(&input.name, unit, files);
                is_used.then(|| {
                    wrong_type::unparsable_input(
                        input.value_span,
                        &input.name,
                        input.value.is_primitive(),
                    )
                })
            } else if unit.instance.is_some()
                && let Some((_, checked)) = check_input(input, object, &interface, &budget, files)
            {
                let failure =
                    checked.problems.into_iter().find(|problem| !problem.is_reported_in_try);
                failure.map(|problem| problem.diagnostic.into_public())
            } else {
                find_misspelled_value(input, unit, objects, files)
            };
            failures
                .extend(diagnostic.map(|diagnostic| ConfigFailure::new(&object.path, diagnostic)));
        }
    }
    failures
}

/// Returns the diagnostic for a typo in the `values` of an instance that passes all of them on, as with `inputs = values`.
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
    if !module.is_known()
        || module.variables.contains(&*input.name)
        || find_word(&files.text(&instance.config)?, &input.name).is_some()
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
