//! What a module or a file is for: to be deployed, to be called from elsewhere, or to be copied and filled in.
//! Checks and fixes use these functions, so that they all agree on the purpose.

mod example_files;
mod examples;
mod input_lists;
mod roots;
pub(crate) mod running_roots;
mod shown_calls;
mod values;

pub(crate) use example_files::IgnoredFileSample;
pub(crate) use examples::ModuleExamples;
pub(crate) use roots::{
    has_state, is_certain_root, is_deployed_in_place, is_initialized_root, is_root,
    is_root_without_terragrunt, is_run_by_others, may_be_root, may_be_run_by_unit,
};
pub(crate) use shown_calls::ShownCall;
pub(crate) use values::{
    VariableFilePurpose, VariableFileTemplate, has_backend_settings, has_interpolated_reference,
};

use super::model::{Module, callers, has_callers, has_configuration};
use crate::db::{Files, parent};
use crate::diagnostic::refusal::PublicationSign;
use crate::languages::terraform::deployment::orchestrator;
use crate::source::file_types::Role;
use std::path::Path;

/// The last words in the names of directories with code that is only shown.
const EXAMPLE_WORDS: [&str; 5] = ["example", "examples", "sample", "samples", "skeleton"];

/// The names of directories with files that only tests use.
pub(crate) const TEST_DIRECTORIES: [&str; 3] = ["tests", "testdata", "fixtures"];

/// Checks whether a directory of the repository is an example, as `examples/basic` and `vpc-example` are.
pub(crate) fn is_example(directory: &Path, files: Files<'_>) -> bool {
    has_name_ending_in(&EXAMPLE_WORDS, directory, files)
}

/// Checks whether only tests use a directory of the repository, such as `tests/setup` or `test-fixtures/basic`.
pub(crate) fn is_test_fixture(directory: &Path, files: Files<'_>) -> bool {
    // `envs/test` is an environment, so `test` only counts at the top of the repository or of a module.
    let root = files.repository(directory);
    let is_test_suite = |path: &Path| {
        path != root
            && path.ends_with("test")
            && (parent(path) == root || has_configuration(parent(path), files))
    };
    has_name_ending_in(&TEST_DIRECTORIES, directory, files)
        || files.ancestors(directory).any(is_test_suite)
}

/// Checks whether one of the `words` ends any name in the path from the repository's root to `directory`.
fn has_name_ending_in(words: &[&str], directory: &Path, files: Files<'_>) -> bool {
    let relative_path = directory.trim_prefix(files.repository(directory));
    relative_path
        .iter()
        .filter_map(|name| name.to_str()?.rsplit(['-', '_', '.']).next())
        .any(|last_word| words.iter().any(|word| word.eq_ignore_ascii_case(last_word)))
}

/// Checks whether a module is laid out for others to call: it is below `modules`, and configures no provider.
pub(crate) fn is_library(module: &Module, files: Files<'_>) -> bool {
    !module.has_provider_block() && is_below_modules(module, files)
}

/// Checks whether all runs of a module use its lock file. Terraform only reads the lock file of a root module.
pub(crate) fn may_rely_on_lock_file(module: &Module, files: Files<'_>) -> bool {
    if module.has_backend() {
        return true;
    }
    if has_callers(&module.directory, files) {
        return false;
    }

    if module.has_provider_block() {
        return true;
    }

    // If nothing sets the required variables, or if the module is published, it probably has callers elsewhere.
    let has_inputs = module.required_variables().next().is_none()
        || module.files.iter().any(|file| file.role == Role::Values);
    has_inputs && sign_of_publication(module, files).is_none()
}

/// Returns the evidence that a module is published, and so has callers in other repositories. Searches the repository.
pub(crate) fn sign_of_publication(module: &Module, files: Files<'_>) -> Option<PublicationSign> {
    let examples = files.get::<ModuleExamples>(&module.directory);
    let is_only_called_by_examples =
        || callers(&module.directory, files).iter().all(|caller| is_example(caller, files));

    if examples.lists_inputs {
        Some(PublicationSign::InputsInReadme)
    } else if examples.has_remote_source {
        Some(PublicationSign::RemoteSourceInReadme)
    } else if is_below_modules(module, files) && is_only_called_by_examples() {
        Some(PublicationSign::BelowModules)
    } else if has_only_examples(module, files) {
        Some(PublicationSign::OnlyExamples)
    } else {
        None
    }
}

/// Checks for a module that its repository shows, but doesn't deploy. An example may call it by its registry address.
fn has_only_examples(module: &Module, files: Files<'_>) -> bool {
    let directory = &module.directory;
    if module.has_backend() || is_example(directory, files) {
        return false;
    }

    let units = || orchestrator(files).deployments_of(directory, files);
    if module.is_deployed && !units().iter().all(|unit| is_example(unit.home(), files)) {
        return false;
    }

    // Other callers below the module are its tests.
    let callers = callers(directory, files);
    let has_examples = module.is_deployed
        || files.directory(directory, "examples").is_some()
        || callers.iter().any(|caller| is_example(caller, files));
    has_examples
        && callers.iter().all(|caller| caller.starts_with(directory) || is_example(caller, files))
}

/// Checks for a module such as `modules/network`.
fn is_below_modules(module: &Module, files: Files<'_>) -> bool {
    files.ancestors(&module.directory).skip(1).any(|above| above.ends_with("modules"))
}
