//! Decides whether a directory can be planned, and so has environments.

use crate::db::Files;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::environments::variable_setters::VariableSetters;
use crate::languages::terraform::evaluation::scenarios::sources::only_shares_variables;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::purpose::{is_library, may_be_run_by_unit};
use crate::source::file_types::LOCK_FILE;
use std::path::Path;

/// Checks whether a directory has a root module, a unit or a stack that can be planned there.
pub(crate) fn can_be_planned(directory: &Path, files: Files<'_>) -> bool {
    orchestrator(files).is_planned_in_place(directory, files) || is_plain_root(directory, files)
}

/// Checks for a root module that is run without Terragrunt.
pub(super) fn is_plain_root(directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    if !module.has_primary_file() {
        return false;
    }
    if DeclaredEnvironments::of(&module, files).is_some() {
        return true;
    }

    // The `*.tf` files in the directory of a unit are a part of that unit.
    if orchestrator(files).deployment_in(directory, files).is_unit() {
        return false;
    }

    EnvironmentGuess::of(&module, files).can_run_without_unit(&module, files)
        && !only_shares_variables(&module, files)
        && !only_has_templates(&module, files)
        && !is_library_of_stacks(&module, files)
}

/// Checks for a library that gets its required variables from the instances of stacks, and from no other unit.
fn is_library_of_stacks(module: &Module, files: Files<'_>) -> bool {
    may_be_run_by_unit(&module.directory, files)
        && orchestrator(files).unexpanded_deployments_of(&module.directory, files).is_empty()
        && is_library_with_inputs(module, files)
}

/// Checks for a module below `modules` that has required variables, and no part of a root module.
fn is_library_with_inputs(module: &Module, files: Files<'_>) -> bool {
    // A module without required variables can be planned as it is.
    if module.required_variables().next().is_none() || !is_library(module, files) {
        return false;
    }

    let has_part_of_root = module.has_backend()
        || files.file(&module.directory, LOCK_FILE).is_some()
        || DeclaredEnvironments::of(module, files).is_some()
        || EnvironmentGuess::of(module, files).has_inputs();
    !has_part_of_root
}

/// Checks for a module without a backend, all of whose files Terragrunt copies into other modules.
fn only_has_templates(module: &Module, files: Files<'_>) -> bool {
    !module.has_backend()
        && module
            .configuration_files()
            .all(|(_, file)| orchestrator(files).is_template(&file.path, files))
}

/// Checks for a module that nothing calls, but that cannot be planned either: it is below `modules`, has no part
/// of a root module, and nothing sets its required variables. Other repositories probably call it.
pub(crate) fn is_uncalled_library(directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    if !is_library_with_inputs(&module, files) {
        return false;
    }

    // A module that another module or a unit runs is not taken for a root in the first place.
    if !is_plain_root(directory, files) {
        return false;
    }

    let setters = VariableSetters::of(directory, files);
    !module
        .required_variables()
        .any(|variable| setters.may_set_from_other_directory(variable.symbol.name()))
}
